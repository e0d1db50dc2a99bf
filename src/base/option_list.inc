// The library's options. Each row drives the ConfigBuilder setter, validation, the C and Python
// APIs, the flags of node, run and agent, the agent's config keys and environment variables, the
// man page, the shell completions and docs/configuration.md.
//
// To add an option, declare it in gossipod/config.h (which holds its type and default), add a row
// here, and run tools/command_files.py.
//
//   OPTION(name, group, range, help)          sets the Config field of the same name
//   FIELD(field, name, group, range, help)    sets a Config field of another name
//   DERIVED(name, group, range, help, value)  config.cc converts it; `value` reads it from `config`
//   CUSTOM(name, group, range, help, value)   the same, and config.cc defines its setter

#define OPTION(name, ...) FIELD(name, name, __VA_ARGS__)

OPTION(name, common, bytes_up_to(limits::name_bytes_max), "Member name, unique in the cluster")
DERIVED(addr, common, any, "IP address to listen on", ip_to_string(config.bind))
DERIVED(port, common, between(0, 65535), "UDP and TCP port; 0 selects a free port",
        config.bind.port)
DERIVED(bind, common, any, "IP:PORT to listen on, UDP and TCP; port 0 selects a free port",
        config.bind)
DERIVED(advertise, common, any,
        "IP or IP:PORT that other members connect to, if it is not the bound address",
        config.advertise)
OPTION(metadata, common, bytes_up_to(limits::metadata_bytes_max),
       "Metadata that is gossiped to all members")
DERIVED(network_type, common, any, "Timing profile: one host, one data centre, or the internet",
        NetworkType::lan)

OPTION(probing_interval, detection, from(1ms),
       "Time between probes. Shorter intervals detect failures sooner and send more packets")
OPTION(ack_timeout, detection, from(1ns),
       "Timeout of a direct ping, after which indirect pings start. Keep it above the round-trip "
       "time")
OPTION(indirect_ack_timeout, detection, from(1ns),
       "Timeout of a whole probe, counted from its start; at most the probing interval")
OPTION(indirect_checks, detection, between(0, limits::fan_out_max),
       "Number of members asked to ping an unresponsive member")
OPTION(witness_timeout, detection, from(0s),
       "Time after which a member that probed a silent host declares it dead, if other members "
       "confirm; 0 leaves it to the suspicion timeout")
OPTION(refused_timeout, detection, from(1ms),
       "Time a member has to refute a suspicion after its idle TCP connection closes and its host "
       "refuses a new one")
FIELD(bonds, watch_connections, detection, between(0, limits::bonds_most),
      "Number of idle TCP connections kept open to detect crashes")
OPTION(suspicious_timeout, detection, from(1ms),
       "Fixed minimum suspicion timeout, instead of one computed from the cluster size")
OPTION(suspicion_multiplier, detection, between(1, limits::suspicion_multiplier_max),
       "Scales the suspicion timeout. Lower values detect failures sooner, with more false "
       "positives")
OPTION(suspicion_max_multiplier, detection, between(1, limits::suspicion_multiplier_max),
       "Ratio of the unconfirmed suspicion timeout to the minimum one")
OPTION(health_max_multiplier, detection, between(1, limits::multiplier_max),
       "Largest factor by which poor local health stretches probe timing")

OPTION(gossip_interval, gossip, zero_or_from(1ms),
       "Time between gossip rounds; 0 sends updates only on pings and acks")
OPTION(gossip_nodes, gossip, between(0, limits::fan_out_max),
       "Number of members that each gossip round goes to (fan-out)")
OPTION(eager_gossip, gossip, any,
       "Gossip updates immediately, and detect missed updates from digests in pings")
OPTION(retransmit_multiplier, gossip, between(1, limits::multiplier_max),
       "Multiplied by ceil(log10(members + 1)) to give the transmissions of each update")
OPTION(gossip_to_the_dead, gossip, from(0s),
       "How long dead members are remembered and still receive gossip, so that they can refute")
OPTION(dead_reclaim_time, gossip, from(0s),
       "Time after which a dead member's name may be reused at another address; 0 means never")
OPTION(relay_broadcasts, gossip, any,
       "Forward and repair the broadcasts of other members. When off, broadcasts may not reach "
       "all members")
OPTION(broadcast_bandwidth, gossip, between(4096, 4'000'000'000),
       "Bytes per second that this node may send for its broadcasts, events and queries, summed "
       "over all receivers; beyond that they fail with busy")
OPTION(push_pull_interval, gossip, zero_or_from(1ms),
       "Time between full state syncs with a random member (anti-entropy); 0 disables them")
OPTION(incarnation_from_clock, gossip, any,
       "Start the incarnation number at the Unix time, so that a restarted member supersedes its "
       "old state at once. Needs a clock that never goes back")

OPTION(state, state, any,
       "Own a key-value map that other members read, and keep a copy of each of their maps")
OPTION(state_bytes, state, between(1, limits::state_bytes_max),
       "Total size of the keys and values held for other members; a map that does not fit reads "
       "as absent")
OPTION(state_generation, state, between(0, limits::state_generation_max),
       "A counter that grows with each start of this member, for hosts whose clock may go back; 0 "
       "uses the clock")

OPTION(reconnect_interval, reconnection, long_timeout(zero_or_from(1ms)),
       "Time between attempts to reach a failed member or a seed; 0 disables them")
OPTION(reconnect_timeout, reconnection, long_timeout(from(0s)),
       "How long failed members are retried")
OPTION(join_retry, reconnection, zero_or_from(1ms),
       "Time between attempts to rejoin through the seeds while alone; 0 selects 5s")
DERIVED(dns_servers, reconnection, any,
        "Up to 8 DNS servers for seed names, as IP[:PORT] with commas, instead of the system's",
        config.dns_servers)

CUSTOM(key, security, any,
       "Encryption key of 16, 24 or 32 bytes, in hex or base64. Repeatable: the first key "
       "encrypts, and all keys decrypt",
       std::string{})
OPTION(verify_incoming, security, any, "With a key, drop unencrypted traffic")
OPTION(verify_outgoing, security, any,
       "With a key, encrypt outgoing traffic. Must be on while incoming traffic is verified")
OPTION(refuse_encryption_v0, security, any,
       "Reject encryption version 0, which only protocol version 1 uses")
CUSTOM(allowed, security, any,
       "Networks that members may be in, as in 10.0.0.0/8,fd00::/8. Repeatable; none allows all",
       config.allowed)
OPTION(filter_sources, security, any,
       "Drop all traffic from outside the allowed networks. When off, only members' addresses are "
       "checked")
OPTION(answer_members_only, security, any,
       "Answer pings and indirect ping requests only from known members at their own address. "
       "Members behind NAT get no answers")

OPTION(packet_transport, transport, any,
       "How packets are sent: as datagrams, over TCP, or with all other traffic over mutual TLS")
DERIVED(accept_transports, transport, any,
        "Other transports to accept during a migration, as in udp,tls", config.accept_transports)
OPTION(tls_ca_file, transport, bytes_up_to(limits::path_bytes_max),
       "PEM file with the certificates of the CAs that admit members")
OPTION(tls_cert_file, transport, bytes_up_to(limits::path_bytes_max),
       "PEM file with this member's certificate, followed by any intermediate ones")
OPTION(tls_key_file, transport, bytes_up_to(limits::path_bytes_max),
       "PEM file with this member's private key, without a passphrase")
OPTION(tls_crl_file, transport, bytes_up_to(limits::path_bytes_max),
       "PEM file with certificate revocation lists")
OPTION(tls_server_name, transport, bytes_up_to(limits::tls_name_bytes_max),
       "Required with TLS: DNS names, IP addresses, URIs or patterns with commas, one of which a "
       "member's certificate must have; * alone admits every certificate of the CAs")

OPTION(label, network, bytes_up_to(limits::label_bytes_max),
       "Cluster label. Traffic with a different label is dropped")
OPTION(skip_inbound_label_check, network, any,
       "Expect incoming traffic without a label, because a proxy removes it")
OPTION(compression, network, any, "Compress packets and TCP messages")
OPTION(packet_bytes, network, between(limits::packet_bytes_min, limits::udp_payload_max),
       "Maximum size of a gossip packet, including its headers")
OPTION(stream_timeout, network, from(1ms),
       "Timeout for a TCP connect, each phase of a TCP exchange and each DNS response")
OPTION(protocol_version, network, between(1, 5),
       "Version of memberlist's protocol to send; 1 is only for very old clusters, "
       "and needs one port for all members")
CUSTOM(delegate_versions, network, any,
       "MIN:MAX:CURRENT protocol versions of a layer on top; Serf requires 2:5:5",
       to_value_text(config.delegate_min) + ":" + to_value_text(config.delegate_max) + ":" +
           to_value_text(config.delegate_current))

FIELD(body, io_backend, resources, any,
      "I/O backend. Starting fails if a named backend is unavailable")
OPTION(members_max, resources, between(1, limits::members_max),
       "Maximum number of members. Without encryption, set a few times the expected size")
OPTION(members_per_source_max, resources, between(1, limits::members_max),
       "Maximum number of new members learned from one address per minute. A joining node learns "
       "all members from its seed")
OPTION(event_queue_bytes, resources, between(1, limits::queue_bytes_max),
       "Buffer for user messages that wait for the application; reliable messages may use twice "
       "as much")
OPTION(socket_buffer_bytes, resources, between(2048, limits::queue_bytes_max),
       "UDP receive buffer size to request from the kernel")

DERIVED(memberlist_detector, mechanisms, any,
        "Detect failures as memberlist does: turn off gossipod's additions, except those that are "
        "set explicitly",
        false)
OPTION(refusals, mechanisms, any,
       "Declare a crash when an idle TCP connection closes and the host refuses a new one")
FIELD(private_checks, confirmation_probes, mechanisms, any,
      "Send a confirmation probe (UDP, indirect and TCP) before gossiping a suspicion")
FIELD(self_doubt, isolation_detection, mechanisms, any,
      "Detect local isolation, and do not gossip failures that no other member confirmed")
OPTION(verification, mechanisms, any,
       "Have three of the members that receive a suspicion probe the suspect themselves")
OPTION(staggered_probes, mechanisms, any,
       "Schedule probes by the wall clock, so that every member is probed once per interval")
OPTION(flap_damping, mechanisms, any,
       "Extend the timeout, up to 6 times, for a process that recovered after being declared dead")
OPTION(early_verdict, mechanisms, any, "Fail a probe as soon as all indirect pings report failure")
OPTION(adaptive_ack_timeout, mechanisms, any,
       "Extend timeouts by the measured round-trip time, and start indirect pings after 4 round "
       "trips, between 200ms and the ack timeout")
FIELD(last_calls, final_probes, mechanisms, any,
      "Send final probes before a suspicion expires, and keep a suspect that answers")
OPTION(stream_fallback, mechanisms, any,
       "When UDP fails, ping over TCP and send packets over TCP, so that UDP loss alone causes no "
       "suspicion and no lost broadcast")
OPTION(buddy_system, mechanisms, any, "Lifeguard: notify a suspect of the suspicion in the ping")
DERIVED(lha_probe, mechanisms, any,
        "Lifeguard: stretch probe timing by local health. Off sets the health multiplier to 1",
        config.health_max_multiplier > 1)
DERIVED(lha_suspicion, mechanisms, any,
        "Lifeguard: shorten the suspicion timeout as members confirm it. Off sets the maximum "
        "suspicion multiplier to 1",
        config.suspicion_max_multiplier > 1)
OPTION(on_own_death, mechanisms, any, "What this member does when it is declared dead")

OPTION(level, experiments, any,
       "SWIM variant. Level infection declares a member dead after one failed probe; basic also "
       "replaces gossip with direct messages. Levels can be mixed")
OPTION(probe_order, experiments, any,
       "Order of probes. Random order puts no bound on the detection time")
OPTION(drain_before_judging, experiments, any,
       "Read pending packets, for up to 8 event-loop iterations, before expiring a probe")
OPTION(excuse_late_turns, experiments, any, "Extend timeouts by the longest event-loop stall")

#undef OPTION
#undef DERIVED
#undef CUSTOM
#undef FIELD
