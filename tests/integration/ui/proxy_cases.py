"""The page behind nginx, configured with the snippet in the manual, and linked from elsewhere."""

import re
import shutil
import socket
import subprocess

from agent_cases import READ_TOKEN, TOKEN
from browser import NAMES
from page_fixture import PageAgent, PageCase
from support.code_blocks import code_block
from support.waiting import wait_until

NAME = "status.example.com"


def is_listening(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


class WithProxy(PageCase):
    def start(self, *flags):
        self.addCleanup(self.forget_logs)
        return self.enterContext(PageAgent(
            "proxied", "-http-hosts", NAME, "-http-token-file", "token", *flags,
            files={"token": TOKEN, "read": READ_TOKEN}))

    def forget_logs(self):
        self.browser.driver.get("about:blank")
        self.browser.errors()
        self.browser.requests()

    def start_nginx(self, agent, changes, user="root"):
        """`changes` maps regular expressions to their replacements in the snippet."""
        server = code_block("proxy-nginx")
        paths = {r"127\.0\.0\.1:7374": agent.http, "/etc/nginx/": ""}
        for old, new in (paths | changes).items():
            server, count = re.subn(old, new, server)
            self.assertTrue(count, old)
        shutil.copy("/etc/nginx/proxy_params", agent.folder)
        agent.write("gossipod.htpasswd", "user:{PLAIN}password\n")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={NAME}",
                        "-keyout", "status.key", "-out", "status.pem"],
                       cwd=agent.folder, capture_output=True, check=True)
        folders = "".join(f"{kind}_temp_path {kind};"
                          for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        processes = "master_process off;" if user == "root" else ""  # only workers change users
        agent.write("nginx.conf", f"daemon off; {processes} user {user}; pid nginx.pid;"
                                  f"events {{}} http {{ access_log off; {folders} {server} }}")
        nginx = self.enterContext(subprocess.Popen(
            ["nginx", "-e", "stderr", "-p", agent.folder, "-c", agent.folder / "nginx.conf"]))
        self.addCleanup(nginx.terminate)
        wait_until(lambda: is_listening(8443), "nginx")

    def check_events_and_writes(self, agent):
        page = self.browser
        page.expect(NAMES, ["proxied"])
        agent.ask("event", "deploy")
        page.expect("#event-list", "deploy")
        page.activate("#reach-test")
        page.enter_token("a-token-that-is-wrong")
        page.expect("#token-reason", "did not accept")
        page.enter_token(TOKEN)
        page.expect("#reach-table caption", "Tested at")

    def test_with_tls_a_path_prefix_and_basic_auth(self):
        agent, page = self.start("-http-read-token-file", "read"), self.browser
        self.start_nginx(agent, {})
        page.driver.get(f"https://user:password@{NAME}:8443/gossipod/ui/")
        page.expect("#verdict", "A token is required")
        # From here on, the browser has only the password that it remembers.
        page.driver.get(f"https://{NAME}:8443/gossipod")
        page.enter_token(READ_TOKEN)
        self.check_events_and_writes(agent)

    def test_without_tls_at_the_root(self):
        """Without TLS, the browser sends no Sec-Fetch-Site."""
        agent = self.start()
        self.start_nginx(agent, {" ssl;": ";", "(ssl_|auth_basic).*": "", "/gossipod/": "/"})
        self.browser.open(f"http://{NAME}:8443/")
        self.check_events_and_writes(agent)

    def test_a_proxy_under_another_user_needs_a_token(self):
        self.addCleanup(self.forget_logs)
        page, plain = self.browser, {" ssl;": ";", "(ssl_|auth_basic).*": "", "/gossipod/": "/"}
        agent = self.enterContext(PageAgent("proxied", "-http-hosts", NAME))
        self.start_nginx(agent, plain, user="www-data")
        page.driver.get(f"http://{NAME}:8443/")
        page.expect("#verdict", "A token is required: see http_read_token_file")
        agent.stop()
        agent.flags += ["-http-token-file", "token"]
        agent.write("token", TOKEN)
        (agent.folder / "token").chmod(0o600)
        agent.start()
        agent.ask("event", "deploy")
        page.enter_token(TOKEN)
        page.expect("#event-list", "deploy")

    def test_a_link_from_another_site_opens_the_page(self):
        agent, page = self.start(), self.browser
        page.driver.get(f"data:text/html,<a href='{agent.url}%23filter=prox'>status</a>")
        page.click("a")
        page.expect(NAMES, ["proxied"])
        self.assertEqual(page.driver.current_url, agent.url + "ui/#filter=prox")
