"""Applies the manifests to a real Kubernetes API server and controllers, in a network namespace.

There is no kubelet, so pods are created but do not run. micromamba installs the programs.
"""

import json
import os
import secrets
import subprocess
import tempfile
import unittest
from pathlib import Path

from support import sandbox
from support.code_blocks import code_block
from support.paths import ROOT
from support.waiting import wait_until

PROGRAMS = ROOT / "build/kubernetes"
FILES = ROOT / "packaging/container"
APPLY = code_block("container-kubernetes-apply").removeprefix("kubectl ")


def install_programs():
    packages = subprocess.check_output([ROOT / "tools/deps.sh", "--conda", "kube"]).split()
    subprocess.run(["micromamba", "create", "--yes", "--quiet", "--prefix", PROGRAMS,
                    "--override-channels", "--channel", "conda-forge", *packages], check=True)


class ApiServer(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.env = {"PATH": str(PROGRAMS / "bin"), "HOME": str(self.folder)}
        token = secrets.token_hex()
        (self.folder / "tokens").write_text(f"{token},admin,1,system:masters\n")
        subprocess.run(["openssl", "genrsa", "-out", self.folder / "key"], check=True)
        self.kubectl("config set-cluster test --server=https://127.0.0.1:6443",
                     f"--certificate-authority={self.folder}/apiserver.crt")
        self.kubectl(f"config set-credentials admin --token={token}")
        self.kubectl("config set-context test --cluster=test --user=admin")
        self.kubectl("config use-context test")

        self.start("etcd --unsafe-no-fsync")
        self.start("kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=. "
                   "--bind-address=127.0.0.1 --advertise-address=127.0.0.1 "
                   "--endpoint-reconciler-type=none --token-auth-file=tokens "
                   "--service-account-key-file=key --service-account-signing-key-file=key "
                   "--service-account-issuer=test --service-cluster-ip-range=10.96.0.0/24")
        self.wait_for(lambda: self.kubectl("get --raw /readyz", check=False) == "ok")
        self.start("kube-controller-manager --kubeconfig=.kube/config --leader-elect=false "
                   "--secure-port=0 --controllers=statefulset,serviceaccount,endpointslice")
        self.wait_for(lambda: self.items("serviceaccounts"))

    def start(self, command):
        with (self.folder / "log").open("a") as log:
            process = self.enterContext(subprocess.Popen(command.split(), cwd=self.folder,
                                                         env=self.env, stdout=log, stderr=log))
        self.addCleanup(process.kill)

    def wait_for(self, condition):
        return wait_until(condition, lambda: (self.folder / "log").read_text()[-4000:], 180)

    def kubectl(self, words, *more, check=True):
        done = subprocess.run(["kubectl", *words.split(), *more], cwd=FILES, env=self.env,
                              capture_output=True, text=True, check=False)
        self.assertFalse(check and done.returncode, done.stderr)
        return done.stdout

    def items(self, kind):
        return json.loads(self.kubectl(f"get {kind} --output=json"))["items"]

    def test_restricted_pods_are_created_and_published_before_they_are_ready(self):
        self.kubectl("label namespace default pod-security.kubernetes.io/enforce=restricted "
                     "pod-security.kubernetes.io/warn=restricted")
        for _ in range(2):  # the second time is an update
            self.kubectl(f"{APPLY} --validate=strict --warnings-as-errors")
        self.wait_for(lambda: len(self.items("pods")) == 3)
        self.assertEqual(3, len(self.items("persistentvolumeclaims")))

        self.kubectl("patch pod gossipod-0 --subresource=status --patch",
                     json.dumps({"status": {"podIP": "10.1.0.1", "podIPs": [{"ip": "10.1.0.1"}]}}))
        (published,) = self.wait_for(
            lambda: [each for each in self.items("endpointslices") if each["endpoints"]])
        (endpoint,) = published["endpoints"]
        self.assertEqual("gossipod-0", endpoint["hostname"])
        self.assertTrue(endpoint["conditions"]["ready"])
        self.assertCountEqual([(7946, "TCP"), (7946, "UDP"), (7374, "TCP")],
                              [(each["port"], each["protocol"]) for each in published["ports"]])


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    if not (PROGRAMS / "bin/kubectl").exists():
        install_programs()
    sandbox.enter()
    unittest.main()
