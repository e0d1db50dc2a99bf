"""Base classes that start agents with settings given as configuration keys or as flags."""

import json

from agents import Agent, wait_until
from patterns import expect
from rpc_case import Case
from rpc_wire import Connection

FLAGS = {
    "advertise": "-advertise",
    "blind_max": "-blind-max",
    "broadcast_timeout": "-broadcast-timeout",
    "discover": "-discover",
    "dns_addr": "-dns-addr",
    "dns_allow": "-dns-allow",
    "dns_domain": "-dns-domain",
    "dns_port_tag": "-dns-port-tag",
    "dns_service_tag": "-dns-service-tag",
    "dns_ttl": "-dns-ttl",
    "enable_syslog": "-syslog",
    "encrypt_key": "-encrypt",
    "event_handlers": "-event-handler",
    "http_addr": "-http-addr",
    "http_hosts": "-http-hosts",
    "http_read_token_file": "-http-read-token-file",
    "http_token_file": "-http-token-file",
    "interface": "-iface",
    "keyring_file": "-keyring-file",
    "log_level": "-log-level",
    "mdns": {"interface": "-mdns-iface", "disable_ipv4": "-mdns-disable-ipv4",
             "disable_ipv6": "-mdns-disable-ipv6"},
    "profile": "-profile",
    "protocol": "-protocol",
    "ready_members": "-ready-members",
    "rejoin_after_leave": "-rejoin",
    "replay_on_join": "-replay",
    "retry_interval": "-retry-interval",
    "retry_join": "-retry-join",
    "retry_max_attempts": "-retry-max",
    "role": "-role",
    "rpc_socket": "-rpc-socket",
    "script_timeout": "-script-timeout",
    "sd_file": "-sd-file",
    "sd_port": "-sd-port",
    "snapshot_path": "-snapshot",
    "start_join": "-join",
    "tags": "-tag",
    "tags_file": "-tags-file",
}


def as_flags(settings, flags=FLAGS):
    for key, value in settings.items():
        if key == "mdns":
            yield from as_flags(value, flags[key])
        elif isinstance(value, dict):
            yield from as_flags({key: [f"{name}={text}" for name, text in value.items()]})
        elif value is True:
            yield flags[key]
        else:
            for item in value if isinstance(value, list) else [value]:
                yield from (flags[key], item)


def members(agent):
    """By name. Uses RPC, which costs less than a client process."""
    with Connection(agent) as rpc:
        return {member["Name"]: member for member in rpc.call("members")["Members"]}


def wait_for_status(agent, name, status):
    """The status None means that the member is not listed."""
    wait_until(lambda: members(agent).get(name, {}).get("Status") == status,
               lambda: f"{name} to be {status}:\n{agent.output()}")


def wait_for_file(agent, name):
    wait_until((agent.folder / name).exists, lambda: f"the file {name}:\n{agent.output()}")
    return agent.read(name)


def ask_json(agent, command, *words):
    return json.loads(agent.ask(command, "-format", "json", *words).stdout)


def by_rpc(agent, command, **body):
    with Connection(agent) as rpc:
        rpc.send(command, **body)
        expect(rpc.read(), {"Error": ""})
        return json.loads(rpc.read()["JSON"])


def port_of(address):
    return int(address.rpartition(":")[2])


class ReleasedCase(Case):
    agent_class = Agent
    use_flags = False

    def start(self, name, *flags, files=None, ready=True, **settings):
        if self.use_flags:
            flags, settings = (*flags, *as_flags(settings)), None
        return self.enterContext(
            self.agent_class(name, *flags, config=settings, files=files, ready=ready))

    def peer(self, agent, name, *flags):
        """Another agent, which has joined `agent`."""
        peer = self.agent(name, "-join", agent.address, *flags)
        wait_for_status(agent, name, "alive")
        return peer

    def assert_rejected(self, **settings):
        agent = self.start("a", ready=False, **settings)
        self.assertEqual(agent.wait(), 1, settings)
        return agent.output()
