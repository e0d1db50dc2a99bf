"""Acts as the StatefulSet controller, the kubelet and the cluster's DNS for the manifests."""

import http.client
import os
import re
import signal
from contextlib import closing

import yaml
from container import Spec
from container_fixture import ContainerCase, keygen, words_after
from image import FILES, known
from support.agents import PATIENCE
from support.code_blocks import code_block

DOMAIN = "cluster.test"
RESOLVER = f"search default.svc.{DOMAIN} svc.{DOMAIN} {DOMAIN}\noptions ndots:5"


class StatefulSetCase(ContainerCase):
    def setUp(self):
        super().setUp()
        manifests = {each["kind"]: each for name in ("secret.yaml", "statefulset.yaml")
                     for each in yaml.safe_load_all((FILES / name).read_text())}
        self.service, self.set = manifests["Service"], manifests["StatefulSet"]["spec"]
        self.pod = self.set["template"]["spec"]
        (self.agent,) = self.pod["containers"]
        self.shipped_secret = manifests["Secret"]["stringData"]
        self.secret = {key: keygen() for key in self.shipped_secret}
        self.secrets = {manifests["Secret"]["metadata"]["name"]: self.secret}
        self.pods = [f"{manifests['StatefulSet']['metadata']['name']}-{number}"
                     for number in range(self.set["replicas"])]

    def variable(self, entry, address):
        if "value" in entry:
            return entry["value"]
        if reference := entry["valueFrom"].get("secretKeyRef"):
            return self.secrets[reference["name"]][reference["key"]]
        return {"status.podIP": address}[entry["valueFrom"]["fieldRef"]["fieldPath"]]

    def volume(self, pod, name):
        """Creates the volume with the owners, modes and links that the kubelet gives it."""
        folder = self.folder / f"{name}-{pod}"
        if folder.exists():
            return folder
        group = self.pod["securityContext"].get("fsGroup", 0)
        folder.mkdir()
        os.chown(folder, 0, group)
        folder.chmod(0o2775 if group else 0o755)
        if name in [claim["metadata"]["name"] for claim in self.set["volumeClaimTemplates"]]:
            return folder
        (source,) = [each["secret"] for each in self.pod["volumes"] if each["name"] == name]
        (folder / "..1").mkdir()
        (folder / "..data").symlink_to("..1")
        for item in source["items"]:
            file = folder / "..1" / item["path"]
            file.write_text(self.secrets[source["secretName"]][item["key"]])
            file.chmod(source.get("defaultMode", 0o644) | (0o440 if group else 0))
            (folder / item["path"]).symlink_to(f"..data/{item['path']}")
        return folder

    def spec(self, name, address):
        agent = known(self.agent, "name", "image", "imagePullPolicy", "args", "env", "ports",
                      "livenessProbe", "readinessProbe", "resources", "securityContext",
                      "volumeMounts")
        pod, security = self.pod["securityContext"], agent["securityContext"]
        env = {entry["name"]: self.variable(entry, address) for entry in agent["env"]}
        args = [re.sub(r"\$\((\w+)\)", lambda found: env[found[1]], arg) for arg in agent["args"]]
        return Spec(
            name, self.image.entrypoint + args, pod["runAsUser"],
            [pod["runAsGroup"], pod.get("fsGroup", pod["runAsGroup"])],
            security["readOnlyRootFilesystem"], security["capabilities"]["drop"] == ["ALL"],
            not security["allowPrivilegeEscalation"], env,
            [(self.volume(name, mount["name"]), mount["mountPath"], mount.get("readOnly", False))
             for mount in agent["volumeMounts"]])

    def start(self, name):
        return self.create(lambda address: self.spec(name, address), RESOLVER)

    def publish(self):
        """Updates the Service's DNS records, which happens some time after pods change."""
        service, labels = self.service["spec"], self.set["template"]["metadata"]["labels"]
        self.assertEqual("None", service["clusterIP"])
        self.assertLessEqual(service["selector"].items(), labels.items())
        self.names.set_hosts({f"{self.service['metadata']['name']}.default.svc.{DOMAIN}": [
            pod.address for pod in self.containers.values()
            if service.get("publishNotReadyAddresses") or self.probe(pod, "readinessProbe")]})

    def start_all(self):
        for name in self.pods:
            pod = self.start(name)
            if self.set.get("podManagementPolicy") != "Parallel":
                self.publish()
                self.wait_until_ready(pod)
        self.publish()
        for pod in self.containers.values():
            self.wait_until_ready(pod)
        self.wait_for_cluster()

    def get(self, pod, port_name, path, **headers):
        """Returns the status, or None if there is no response."""
        port = {each["name"]: each["containerPort"] for each in self.agent["ports"]}[port_name]
        try:
            with closing(http.client.HTTPConnection(pod.address, port, PATIENCE)) as connection:
                connection.request("GET", path, headers=headers)
                return connection.getresponse().status
        except ConnectionError:
            return None

    def probe(self, pod, kind):
        request = known(self.agent[kind]["httpGet"], "port", "path")
        return self.get(pod, request["port"], request["path"]) == 200

    def wait_until_ready(self, pod):
        pod.wait_for(lambda: self.probe(pod, "readinessProbe"), "readiness")
        self.assertTrue(self.probe(pod, "livenessProbe"))

    def terminate(self, name):
        pod = self.containers[name]
        pod.signal(signal.SIGTERM)
        self.assertEqual(0, pod.wait(self.pod["terminationGracePeriodSeconds"]), pod.log())
        self.remove(name)


class Kubernetes(StatefulSetCase):
    def test_a_rolling_restart_keeps_the_rotated_key_and_repeats_no_event(self):
        self.start_all()
        first, key = self.containers[self.pods[0]], keygen()
        members = words_after(f"kubectl exec {first.name} --",
                              code_block("container-kubernetes-members"))
        self.assertIn(self.pods[2], first.run(*members).stdout)
        for step in (f"-install={key}", f"-use={key}", f"-remove={self.secret['key']}"):
            first.run("gossipod", "keys", step)
        first.run("gossipod", "event", "-coalesce=false", "before")
        for pod in self.containers.values():
            pod.wait_for_line("user-event: before")

        for name in reversed(self.pods):
            self.terminate(name)
            pod = self.start(name)
            self.publish()
            self.wait_until_ready(pod)
            self.assertGreater(len(pod.members()), 1, pod.log())
        self.wait_for_cluster()
        pod.run("gossipod", "event", "-coalesce=false", "after")
        for pod in self.containers.values():
            pod.wait_for_line("user-event: after")
            self.assertNotIn("user-event: before", pod.log())
            self.assertNotIn("EventMemberFailed", pod.log())
        self.assertIn(key, pod.run("gossipod", "keys", "-list").stdout)

    def test_a_killed_pod_is_ready_only_when_its_new_address_is_accepted(self):
        self.start_all()
        self.remove(self.pods[1])
        pod = self.start(self.pods[1])
        self.publish()
        pod.wait_for(lambda: self.probe(pod, "livenessProbe"), "liveness")
        self.wait_until_ready(pod)
        self.assertIn(pod.address, [other.members().get(pod.name)
                                    for other in self.containers.values() if other is not pod])
        self.wait_for_cluster()

    def test_all_pods_return_at_new_addresses_after_an_outage(self):
        self.start_all()
        for name in self.pods:
            self.remove(name)
        self.start_all()

    def test_the_first_pod_is_ready_alone_and_confined(self):
        pod = self.start(self.pods[0])
        self.publish()
        self.wait_until_ready(pod)
        self.assertEqual(401, self.get(pod, "http", "/metrics"))
        self.assertEqual(200, self.get(pod, "http", "/metrics",
                                       Authorization=f"Bearer {self.secret['read-token']}"))
        self.assertRegex(pod.run("cat", "/proc/1/status").stdout,
                         r"(?s)^Name:\tgossipod\n.*Uid:\t[1-9].*CapBnd:\t0+\n.*NoNewPrivs:\t1")
        self.assertIn("Read-only", pod.run("touch", "/tmp/file", check=False).stderr)

    def test_the_secret_must_be_filled_in(self):
        for name, key in zip(self.pods, self.shipped_secret, strict=False):
            self.secret.update({each: keygen() for each in self.secret})
            self.secret[key] = self.shipped_secret[key]
            pod = self.start(name)
            self.assertEqual(1, pod.wait())
            self.assertIn(key, pod.log())
