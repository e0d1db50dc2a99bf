// The table of metrics: name, unit, kind and help text of each counter and gauge. Whatever shows or
// exports metrics reads it: to_string(Counter), for_each_metric, the command's `stats`, and
// docs/metrics.md, which `python3 tools/doc_tables.py` writes anew.
//
// A comment above a row goes to that page only: the name of the same thing in memberlist, and what
// an operator should know of it.
#pragma once

#include <gossipod/stats.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace gossipod {

struct CounterRow {
  Counter counter;
  std::string_view name;
  std::string_view unit;
  std::string_view help;  // one line, plain text
};

struct GaugeRow {
  std::uint64_t Stats::*value;
  std::string_view name;
  std::string_view unit;  // empty: a plain number
  std::string_view help;
};

inline constexpr auto counter_table = std::to_array<CounterRow>({
    // --- Datagrams

    {Counter::packets_received, "packets_received", "packets", "datagrams taken from the socket"},
    // `memberlist.udp.received`
    {Counter::packets_received_bytes, "packets_received_bytes", "bytes",
     "bytes of received datagrams, with label and encryption"},
    {Counter::packets_sent, "packets_sent", "packets", "datagrams handed to the operating system"},
    // `memberlist.udp.sent`
    {Counter::packets_sent_bytes, "packets_sent_bytes", "bytes",
     "bytes of sent datagrams, with label and encryption"},
    // SWIM treats them as lost. On io_uring that may be learnt later: such a packet is in
    // `packets_sent` too.
    {Counter::packets_not_sent, "packets_not_sent", "packets",
     "datagrams that the operating system did not take"},
    // The buffers that the nodes of a loop share were all in use, or this node had more than its
    // share of them. A steady rate is a flood; nothing is lost by it until the socket's buffer is
    // full.
    {Counter::receive_stalls, "receive_stalls", "times",
     "the node's datagrams had to wait in its socket"},
    // Nothing that arrived is lost by it; after 16 in a row the node waits 50 ms before it asks
    // again.
    {Counter::receive_errors, "receive_errors", "times",
     "the operating system gave an error where datagrams were asked for"},
    {Counter::messages_received, "messages_received", "messages",
     "messages in received datagrams, after compounds are taken apart"},
    {Counter::messages_sent, "messages_sent", "messages", "messages packed into datagrams"},

    // --- Datagrams, or messages of one, that were dropped
    //
    // Each is counted under exactly one reason. A few of each say nothing; the notes say what a
    // steady rate means.

    // A port scanner.
    {Counter::drop_empty, "drop_empty", "drops", "dropped: no bytes, or no type byte"},
    // Another cluster on this network.
    {Counter::drop_label, "drop_label", "drops",
     "dropped: malformed, missing, unwanted, or another's label"},
    // Keys differ; or somebody is trying.
    {Counter::drop_unauthentic, "drop_unauthentic", "drops",
     "dropped: no key opens it, or it is not sealed and must be"},
    // Damaged packets: a bad link or memory.
    {Counter::drop_crc, "drop_crc", "drops", "dropped: the checksum does not match"},
    // A newer protocol, or none of ours.
    {Counter::drop_type, "drop_type", "drops", "dropped: a type that packets do not carry"},
    // A bug somewhere, or an attack.
    {Counter::drop_malformed, "drop_malformed", "drops", "dropped: the message does not decode"},
    // A bug somewhere, or an attack.
    {Counter::drop_compression, "drop_compression", "drops", "dropped: not LZW, damaged, or empty"},
    // An attack.
    {Counter::drop_nesting, "drop_nesting", "drops", "dropped: more layers than a packet may have"},
    // An attack.
    {Counter::drop_budget, "drop_budget", "drops",
     "dropped: more decompressed bytes or messages than a packet may have, or a datagram longer "
     "than we take"},
    // Peers that send longer packets than the path carries.
    {Counter::drop_truncated_parts, "drop_truncated_parts", "drops",
     "dropped: parts of a compound beyond its end"},
    // A member moved, and its old address is ours now.
    {Counter::drop_wrong_node, "drop_wrong_node", "drops", "dropped: a ping for another name"},
    // Round trips longer than the ack timeout.
    {Counter::drop_unexpected, "drop_unexpected", "drops",
     "dropped: an ack or nack nobody waits for"},
    // A peer with laxer limits.
    {Counter::drop_invalid_claim, "drop_invalid_claim", "drops",
     "dropped: name, address, metadata, versions or incarnation outside the limits"},
    // `with_allowed` leaves out a network that members live in; or strangers.
    {Counter::drop_source, "drop_source", "drops", "dropped: the source address is not allowed"},
    // Only with `with_answer_members_only`. Somebody wants us to send to others; or peers too old
    // to name themselves in pings.
    {Counter::drop_stranger, "drop_stranger", "drops",
     "dropped: the answer would not go to a member that we know"},
    // Somebody wants us to send to others.
    {Counter::drop_answers, "drop_answers", "drops",
     "dropped: more pings in one datagram than are answered"},
    // A flood; or `with_members_max` is too small.
    {Counter::drop_members, "drop_members", "drops",
     "dropped: it would be one member more than the limit"},
    // A flood; or `with_members_per_source_max` is too small.
    {Counter::drop_source_members, "drop_source_members", "drops",
     "dropped: one address told of more new members within a minute than the limit"},
    // A flood.
    {Counter::drop_names, "drop_names", "drops",
     "dropped: names and metadata of members take all the memory that they may"},
    // A flood.
    {Counter::drop_source_names, "drop_source_names", "drops",
     "dropped: one address told of too many bytes of names and metadata within a minute"},
    // A flood.
    {Counter::drop_relays, "drop_relays", "drops", "dropped: we ping for others too often already"},
    // A flood.
    {Counter::drop_source_relays, "drop_source_relays", "drops",
     "dropped: we ping for this address too often already"},
    // A flood.
    {Counter::drop_overload, "drop_overload", "drops",
     "dropped: we owe too many answers already, or too many broadcasts wait"},

    // --- Streams

    // `memberlist.tcp.accept`
    {Counter::streams_accepted, "streams_accepted", "streams", "streams that others opened"},
    // `memberlist.tcp.connect`
    {Counter::streams_opened, "streams_opened", "streams", "streams that we opened"},
    {Counter::streams_received_bytes, "streams_received_bytes", "bytes",
     "bytes received by streams"},
    // `memberlist.tcp.sent`
    {Counter::streams_sent_bytes, "streams_sent_bytes", "bytes", "bytes sent by streams"},
    {Counter::stream_drop_label, "stream_drop_label", "streams", "closed: the label is not ours"},
    {Counter::stream_drop_unauthentic, "stream_drop_unauthentic", "streams",
     "closed: no key opens it, or it is not sealed and must be"},
    {Counter::stream_drop_compression, "stream_drop_compression", "streams",
     "closed: does not decompress"},
    {Counter::stream_drop_type, "stream_drop_type", "streams",
     "closed: a type that streams do not carry"},
    {Counter::stream_drop_malformed, "stream_drop_malformed", "streams", "closed: does not decode"},
    {Counter::stream_drop_truncated, "stream_drop_truncated", "streams",
     "closed: ended in the middle"},
    {Counter::stream_drop_limit, "stream_drop_limit", "streams",
     "closed: announces more than the limits allow"},
    {Counter::stream_drop_deadline, "stream_drop_deadline", "streams", "reset: took too long"},
    {Counter::stream_drop_overload, "stream_drop_overload", "streams",
     "reset: too many at once, and it kept us waiting longest"},
    {Counter::stream_drop_source_streams, "stream_drop_source_streams", "streams",
     "reset: too many at once from one address"},
    {Counter::stream_drop_bytes, "stream_drop_bytes", "streams",
     "reset: all streams together hold too many bytes"},
    {Counter::stream_drop_source_bytes, "stream_drop_source_bytes", "streams",
     "reset: the streams from one address hold too many bytes"},
    {Counter::stream_drop_wrong_node, "stream_drop_wrong_node", "streams",
     "closed: a ping for another name"},
    {Counter::stream_drop_source, "stream_drop_source", "streams",
     "reset: the source address is not allowed"},
    {Counter::stream_failed, "stream_failed", "streams",
     "streams that could not connect, or whose peer went away"},
    // The buffers that the streams of an io_uring loop share were all in use. Nothing is lost by
    // it.
    {Counter::stream_stalls, "stream_stalls", "times",
     "a stream's bytes had to wait in its socket"},
    // Too many on one loop waited so.
    {Counter::streams_cut_off, "streams_cut_off", "streams",
     "streams that we had closed, and reset before their peers had taken all"},
    // The process has no descriptors left, or the system refuses connections to us. They wait in
    // the
    // kernel and are asked for again after 5 ms, later up to 1 s.
    {Counter::accept_pauses, "accept_pauses", "times", "new streams had to wait to be accepted"},

    // --- The loop

    // Nothing is lost; it costs time. Told to every node of the loop.
    {Counter::completion_overflows, "completion_overflows", "times",
     "more happened within one turn of an io_uring loop than its completion queue holds"},
    // A sandbox was put around a process that ran already, or there is no memory. The loop tries
    // again after 10 ms at most. Told to every node of the loop.
    {Counter::loop_failures, "loop_failures", "times",
     "the kernel refused to let an io_uring loop wait"},

    // --- The protocol

    {Counter::seals, "seals", "seals",
     "packets and frames of streams that we encrypted, under any key"},
    {Counter::probes, "probes", "probes", "probes started"},
    {Counter::probes_failed, "probes_failed", "probes", "probes without any sign of life"},
    // `memberlist.degraded.probe`
    {Counter::probes_degraded, "probes_degraded", "probes",
     "probes started with an interval stretched by local health"},
    // Datagrams do not get through.
    {Counter::probe_fallbacks, "probe_fallbacks", "probes", "probes answered by stream only"},
    {Counter::checks, "checks", "members",
     "members asked again by all ways, before anybody else hears that they may have failed"},
    {Counter::checks_answered, "checks_answered", "members", "checked members that answered"},
    // The process is gone, or a firewall rejects what comes from here.
    {Counter::refusals, "refusals", "members",
     "checked members whose hosts refused connections, with a witness or after a closed bond"},
    {Counter::vetoes, "vetoes", "members",
     "refusing members left to the suspicion timeout, because a helper's bond to them is open"},
    {Counter::pardons, "pardons", "members",
     "refusing members that answered all the same: refusals do not count for 10 minutes"},
    {Counter::pings_relayed, "pings_relayed", "pings", "pings sent for others"},
    {Counter::acks_received, "acks_received", "messages", "acks received"},
    {Counter::nacks_received, "nacks_received", "messages", "nacks received"},
    // `memberlist.msg.alive`
    {Counter::claims_alive, "claims_alive", "claims", "alive claims that were news"},
    // `memberlist.msg.suspect`
    {Counter::claims_suspect, "claims_suspect", "claims", "members that became suspect"},
    // `memberlist.msg.dead`
    {Counter::claims_dead, "claims_dead", "claims", "members that became dead or left"},
    {Counter::claims_stale, "claims_stale", "claims", "claims that said nothing new"},
    {Counter::refutations, "refutations", "times", "we contradicted a claim about ourselves"},
    // `memberlist.degraded.timeout`
    {Counter::suspicions_degraded, "suspicions_degraded", "suspicions",
     "suspicions that expired with fewer confirmations than wanted"},
    {Counter::last_calls, "last_calls", "pings",
     "pings to suspects, shortly before they are declared dead"},
    {Counter::suspects_answered, "suspects_answered", "suspicions",
     "suspicions that began anew, because the suspect answered a ping without contradicting"},
    // They are among the `push_pulls`.
    {Counter::opinions_asked, "opinions_asked", "exchanges",
     "exchanges with others, because few agree to a suspicion"},
    {Counter::push_pulls, "push_pulls", "exchanges",
     "push-pulls started by us, those with suspects included"},
    {Counter::push_pulls_failed, "push_pulls_failed", "exchanges",
     "push-pulls that failed or were refused, whoever started them"},
    {Counter::joins, "joins", "members", "members that became alive from unknown, dead or left"},
    {Counter::leaves, "leaves", "members", "members that became dead or left"},
    {Counter::lost_forgotten, "lost_forgotten", "members",
     "members that failed and are not tried again, because too many others are"},
    {Counter::conflicts, "conflicts", "claims", "claims for a known name from another address"},
    {Counter::late_turns, "late_turns", "turns",
     "turns so late that our own clock was not trusted"},
    // Our `with_packet_bytes` is smaller than that of others: what they say is believed, but not
    // passed on by gossip.
    {Counter::gossip_dropped, "gossip_dropped", "messages",
     "claims and broadcasts that are not gossiped, because they fit no packet"},
    {Counter::differences_found, "differences_found", "digests",
     "pings and acks whose sender believed otherwise than we do"},
    {Counter::differences_explained, "differences_explained", "digests",
     "differences in which it was clear what the sender had missed"},
    {Counter::changes_told_again, "changes_told_again", "messages",
     "claims told again to who had missed them"},
    {Counter::user_messages_received, "user_messages_received", "messages",
     "messages for the application that arrived"},
    {Counter::user_messages_sent, "user_messages_sent", "messages",
     "messages of the application that were sent"},
    {Counter::broadcasts_relayed, "broadcasts_relayed", "messages",
     "broadcasts of others that we passed on"},
    // Most do, several times.
    {Counter::broadcasts_repeated, "broadcasts_repeated", "messages", "broadcasts that came again"},
    {Counter::user_messages_dropped, "user_messages_dropped", "messages",
     "messages that the application did not fetch in time, or too many in one turn"},
    // The fact `handler_failed` says which.
    {Counter::handler_exceptions, "handler_exceptions", "exceptions",
     "exceptions that the application's event handler threw, and we caught"},
    {Counter::facts_suppressed, "facts_suppressed", "facts",
     "facts withheld from the observer by the rate limit"},
});

inline constexpr auto gauge_table = std::to_array<GaugeRow>({
    // --- Gauges

    // The probing interval is stretched by score + 1. `memberlist.health.score`
    {&Stats::health_score, "health_score", "", "local health; 0 is healthy"},
    // `memberlist.queue.broadcasts`
    {&Stats::queue_length, "queue_length", "messages", "claims and broadcasts still to be told"},
    {&Stats::members_alive, "members_alive", "members", "members alive, ourselves included"},
    {&Stats::members_suspect, "members_suspect", "members", "members suspected to have failed"},
    {&Stats::members_dead, "members_dead", "members", "members that failed, still remembered"},
    {&Stats::members_left, "members_left", "members", "members that left, still remembered"},
    {&Stats::streams_open, "streams_open", "streams", "streams open"},
    // See `with_bonds`.
    {&Stats::bonds, "bonds", "streams", "idle streams kept to other members"},
    // Since it was added here. Their sum over the cluster must stay below 2^32: see
    // [SECURITY.md](../SECURITY.md).
    {&Stats::primary_key_seals, "primary_key_seals", "seals",
     "packets and frames that we encrypted under the primary key"},
    // This node is cut off, or all other members have failed.
    {&Stats::isolated, "isolated", "", "1 while no other member answers this node"},
});

// Row by row as the enumerators, so that a counter's row is found by its number.
static_assert([] {
  std::size_t index = 0;
  for (const CounterRow& row : counter_table) {
    if (static_cast<std::size_t>(row.counter) != index++) return false;
  }
  return index == counter_count;
}());
// A gauge that Stats has and the table has not.
static_assert(sizeof(Stats) == sizeof(Stats::counters) +
                                   gauge_table.size() * sizeof(std::uint64_t) +
                                   sizeof(std::string_view));

}  // namespace gossipod
