"""Token files as Kubernetes and systemd provide them, with the settings in the manual."""

import os
import re

from access_cases import WRITE
from support.code_blocks import code_block
from support.http_agent import TOKEN, HttpAgent, HttpCase, bearer

# Root would be able to read a file of any mode.
UNPRIVILEGED = ("setpriv", "--bounding-set=-all", "--inh-caps=-all") if os.geteuid() == 0 else ()


class TokenFiles(HttpCase):
    def secret(self, mode):
        """Returns a path that leads to the file through two symbolic links, as the kubelet's do."""
        volume = self.folder()
        file = volume / "..2026_01_01" / "token"
        file.parent.mkdir()
        file.write_text(TOKEN)
        file.chmod(mode)
        (volume / "..data").symlink_to(file.parent.name)
        (volume / "token").symlink_to("..data/token")
        return volume / "token"

    def refusal(self, flag, mode):
        with HttpAgent("a", flag, self.secret(mode), prefix=UNPRIVILEGED, ready=False) as a:
            self.assertEqual(a.wait(), 1)
            return a.output()

    def test_the_message_and_the_manual_give_a_mode_that_works(self):
        (remedy,) = set(re.findall(r"defaultMode: \d+", code_block("http-token")))
        for flag in ("-http-token-file", "-http-read-token-file"):
            for mode in (0o644, 0o444):
                self.assertRegex(self.refusal(flag, mode), f"chmod 600.*{remedy}.*fsGroup")
        a = self.agent("a", "-http-token-file", self.secret(int(remedy.split()[1], 8)))
        self.assertEqual(a.call_tcp(*WRITE, bearer(TOKEN)).outcome(), "200")

    def test_the_message_for_an_unreadable_file_gives_the_remedies(self):
        self.assertRegex(self.refusal("-http-token-file", 0),
                         "Permission denied.*LoadCredential.*defaultMode.*fsGroup")

    def test_a_systemd_credential(self):
        name, variable, value = re.search(r"LoadCredential=(.*?):.*\nEnvironment=(\w+)=(.*)",
                                          code_block("systemd-token")).groups()
        for mode in (0o400, 0o440):  # the second is how a credential with an ACL appears
            credentials = self.folder()
            (credentials / name).write_text(TOKEN + "\n")
            (credentials / name).chmod(mode)
            a = self.agent("a", prefix=UNPRIVILEGED,
                           env={"CREDENTIALS_DIRECTORY": str(credentials),
                                variable: value.replace("%d", str(credentials))})
            self.assertEqual(a.call_tcp(*WRITE, bearer(TOKEN)).outcome(), "200")
