"""Situations in which the contract was once broken. They only act; the checker judges."""

from time import sleep

from history import now

SCENARIOS = {}


def scenario(hosts, obligations):
    """`obligations` is the least number that a run must verify."""
    def register(function):
        SCENARIOS[function.__name__] = (function, hosts, obligations)
        return function
    return register


def cluster(bed, hosts, kind="plain", **settings):
    return bed.form([bed.start(host, kind, **settings) for host in hosts])


def warm_up(bed, sender):
    """Afterwards the sender knows that the others have multicast, and does not gossip for them."""
    sender.send()
    bed.wait_until(lambda: all(member.delivered for member in bed.running() if member != sender),
                   "the first message arrives")
    sleep(1)


@scenario(hosts=2, obligations=1500)
def leave_while_peer_is_paused(bed):
    sender, peer = cluster(bed, range(2))
    warm_up(bed, sender)
    peer.pause()
    sender.send(500)
    sender.leave()
    sleep(2)
    peer.resume()


@scenario(hosts=6, obligations=200)
def groups_of_agents_merge(bed):
    older, younger = cluster(bed, range(3), "agent"), cluster(bed, range(3, 6), "agent")
    older[0].send(20)
    bed.wait_for_calls()
    sleep(6)  # so that the younger group is not among their recipients
    older[1].send()
    younger[1].send()
    bed.wait_for_calls()
    younger[0].join(older[0].address)
    bed.wait_for_calls()
    for member in reversed(younger):
        member.send()
    bed.wait_for_reunion()


@scenario(hosts=13, obligations=100)
def newcomers_sync_state(bed):
    owners = cluster(bed, range(5), state=True)
    for owner in owners:
        owner.write({f"key/{number}": 1000 for number in range(180)})
    bed.wait_for_calls()
    sleep(2)
    for member in bed.start_together(range(5, 13), "plain", state=True):
        member.join(owners[0].address)
        member.sync_state()
    bed.wait_for_reunion()


@scenario(hosts=3, obligations=50)
def seedless_first_host_restarts(bed):
    first, second, third = agents = cluster(bed, range(3), "agent")
    second.send(5)
    third.send(5)
    bed.wait_until(lambda: all(agent.delivered >= 10 for agent in agents), "the events arrive")
    first.kill()
    bed.wait_until(lambda: first.name not in second.listed | third.listed, "the crash is detected")
    sleep(2)
    bed.restart(first.host)
    bed.wait_for_reunion()
    second.send()


@scenario(hosts=4, obligations=9000)
def restart_beside_memberlist(bed):
    sender, receiver, *_ = bed.form(
        [bed.start(0, "plain"), bed.start(1, "plain"), bed.start(2, "memberlist"),
         bed.start(3, "plain", other_build=bed.options.other_build is not None)])
    sender.send(3000)
    bed.wait_until(lambda: receiver.delivered >= 3000, "the broadcasts arrive")
    sleep(1)  # exception 11 allows for the time in transit
    bed.restart(receiver.host).join(sender.address)
    bed.wait_for_reunion()
    sender.send()
    sleep(15)


def udp_outage(bed, seconds):
    sender, *_, member = cluster(bed, range(4))
    warm_up(bed, sender)
    bed.fault(targets=[member.host], udp=True)
    sender.send(50 * seconds, size=1000, gap=0.019)
    sleep(seconds)
    bed.heal()


@scenario(hosts=4, obligations=5000)
def udp_outage_of_12_s(bed):
    udp_outage(bed, 12)


@scenario(hosts=4, obligations=12000)
def udp_outage_of_29_s(bed):
    udp_outage(bed, 29)


@scenario(hosts=14, obligations=11000)
def one_gateway(bed):
    sender, *_ = cluster(bed, range(14))
    bed.separate([13], range(12), udp=True, tcp=True)
    sender.send(300, gap=0.1)


@scenario(hosts=3, obligations=6000)
def large_datagrams_are_dropped(bed):
    sender, *_ = cluster(bed, range(3))
    bed.fault(mtu=1280)
    sender.send(1000)


@scenario(hosts=3, obligations=6000)
def relay_with_smaller_packets(bed):
    sender, *_ = bed.form([bed.start(0, "plain"), bed.start(1, "plain", packet_bytes=600),
                           bed.start(2, "plain")])
    warm_up(bed, sender)
    bed.separate([0], [2], udp=True, tcp=True)
    sender.send(1000)


@scenario(hosts=2, obligations=9000)
def leave_after_a_burst(bed):
    sender, peer = cluster(bed, range(2))
    peer.pause()  # so that the sender also queues them for gossip
    sender.send(3000)
    sleep(0.5)
    peer.resume()
    bed.wait_until(lambda: peer.delivered >= 3000, "the broadcasts arrive")
    sender.leave()


@scenario(hosts=3, obligations=20)
def sender_restarts_while_a_member_is_dead(bed):
    sender, absent, other = cluster(bed, range(3))
    absent.pause()
    bed.wait_until(lambda: absent.name not in sender.listed | other.listed, "it is declared dead")
    sender = bed.restart(sender.host)
    sender.join(other.address)
    sender.send(5)
    sleep(7)  # a newcomer gets the messages of the last 5 s
    absent.resume()
    bed.wait_for_reunion()


@scenario(hosts=4, obligations=2)
def leave_while_cut_off(bed):
    early, late, *_ = cluster(bed, range(4))
    bed.separate([0], [1, 2, 3], udp=True, tcp=True)
    bed.separate([1], [2, 3], udp=True, tcp=True)
    early.leave()
    bed.wait_until(lambda: late.isolated and not late.listed - {late.name}, "isolation")
    sleep(1)
    late.leave()


@scenario(hosts=4, obligations=1500)
def no_udp_at_all(bed):
    bed.fault(udp=True)
    leaver, crasher, *others = cluster(bed, range(4))
    for member in (crasher, *others):
        member.send(50, gap=0.1)
    bed.wait_for_calls()
    crasher.kill()
    leaver.send(200)
    leaver.leave(10)


@scenario(hosts=3, obligations=1000)
def migration_to_tls_and_back(bed):
    bed.form([bed.start(host, kind, state=True)
              for host, kind in enumerate(["agent", "serf", "serf"])])
    for transports in (["udp", "tls"], ["tls", "udp"], ["tls"],
                       ["tls", "udp"], ["udp", "tls"], ["udp"]):
        bed.use(*transports)
        for host in range(3):
            start = now()
            for member in bed.running():
                member.send(20, gap=0.1)
            sleep(0.5)
            restarted = bed.restart(host)
            restarted.join(bed.address((host + 1) % 3))
            restarted.write({"serial": 12})
            bed.wait_for_reunion()
            false = [death for death in bed.deaths_since(start) if death[1] != restarted.name]
            assert not false, f"false deaths with the transports {transports}: {false}"
