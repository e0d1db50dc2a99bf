// The names of enumerators that people get to see; those of counters are in metric_table.h. They
// are stable, as the numbers are.
#include <gossipod/error.h>
#include <gossipod/event.h>
#include <gossipod/member.h>
#include <gossipod/observer.h>

#include <cstddef>

namespace gossipod::inline v0 {
namespace {

template <class E>
struct Name {
  E value;
  const char* text;
};

// So that a name can be found by subtraction, and none is missing in between.
template <class E, std::size_t N>
consteval bool gapless(const Name<E> (&names)[N]) {
  for (std::size_t i = 0; i < N; ++i) {
    if (static_cast<std::size_t>(names[i].value) != static_cast<std::size_t>(names[0].value) + i) {
      return false;
    }
  }
  return true;
}

template <class E, std::size_t N>
const char* find(const Name<E> (&names)[N], E value) {
  const std::size_t index =
      static_cast<std::size_t>(value) - static_cast<std::size_t>(names[0].value);
  return index < N ? names[index].text : "unknown";
}

constexpr Name<Errc> errc_names[] = {
    {Errc::invalid_config, "invalid_config"},
    {Errc::invalid_address, "invalid_address"},
    {Errc::address_in_use, "address_in_use"},
    {Errc::no_seed_answered, "no_seed_answered"},
    {Errc::stopped, "stopped"},
    {Errc::timed_out, "timed_out"},
    {Errc::unknown_member, "unknown_member"},
    {Errc::too_large, "too_large"},
    {Errc::connection_failed, "connection_failed"},
    {Errc::protocol, "protocol"},
    {Errc::remote, "remote"},
    {Errc::vetoed, "vetoed"},
    {Errc::key_absent, "key_absent"},
    {Errc::key_in_use, "key_in_use"},
    {Errc::unsupported, "unsupported"},
    {Errc::system, "system"},
    {Errc::cancelled, "cancelled"},
    {Errc::unresolved, "unresolved"},
    {Errc::busy, "busy"},
    {Errc::name_taken, "name_taken"},
    {Errc::left, "left"},
};
static_assert(gapless(errc_names));

constexpr Name<MemberState> state_names[] = {
    {MemberState::alive, "alive"},
    {MemberState::suspect, "suspect"},
    {MemberState::dead, "dead"},
    {MemberState::left, "left"},
};
static_assert(gapless(state_names));

constexpr Name<Cause> cause_names[] = {
    {Cause::unknown, "unknown"},     {Cause::own_probe, "own_probe"}, {Cause::claim, "claim"},
    {Cause::suspicion, "suspicion"}, {Cause::goodbye, "goodbye"},     {Cause::removal, "removal"},
};
static_assert(gapless(cause_names));

constexpr Name<Evidence> evidence_names[] = {
    {Evidence::none, "none"},
    {Evidence::silence, "silence"},
    {Evidence::refused, "refused"},
    {Evidence::bond_ended, "bond_ended"},
};
static_assert(gapless(evidence_names));

constexpr Name<Event::Kind> event_names[] = {
    {Event::Kind::join, "join"},
    {Event::Kind::leave, "leave"},
    {Event::Kind::dead, "dead"},
    {Event::Kind::suspect, "suspect"},
    {Event::Kind::alive, "alive"},
    {Event::Kind::update, "update"},
    {Event::Kind::refuted, "refuted"},
    {Event::Kind::conflict, "conflict"},
    {Event::Kind::message, "message"},
    {Event::Kind::isolated, "isolated"},
    {Event::Kind::reconnected, "reconnected"},
    {Event::Kind::missed, "missed"},
    {Event::Kind::state_changed, "state_changed"},
};
static_assert(gapless(event_names));

constexpr Name<Fact::Level> level_names[] = {
    {Fact::Level::trace, "trace"},     {Fact::Level::debug, "debug"}, {Fact::Level::info, "info"},
    {Fact::Level::warning, "warning"}, {Fact::Level::error, "error"},
};
static_assert(gapless(level_names));

constexpr Name<Fact::Id> fact_names[] = {
    {Fact::Id::message_sent, "message_sent"},
    {Fact::Id::message_received, "message_received"},
    {Fact::Id::packet_dropped, "packet_dropped"},
    {Fact::Id::stream_dropped, "stream_dropped"},
    {Fact::Id::probe_failed, "probe_failed"},
    {Fact::Id::suspected, "suspected"},
    {Fact::Id::confirmed, "confirmed"},
    {Fact::Id::died, "died"},
    {Fact::Id::member_left, "member_left"},
    {Fact::Id::joined, "joined"},
    {Fact::Id::updated, "updated"},
    {Fact::Id::alive_again, "alive_again"},
    {Fact::Id::refuted, "refuted"},
    {Fact::Id::conflict, "conflict"},
    {Fact::Id::push_pull_failed, "push_pull_failed"},
    {Fact::Id::stream_fallback, "stream_fallback"},
    {Fact::Id::health_changed, "health_changed"},
    {Fact::Id::late_turn, "late_turn"},
    {Fact::Id::started, "started"},
    {Fact::Id::stopped, "stopped"},
    {Fact::Id::send_failed, "send_failed"},
    {Fact::Id::claim_refused, "claim_refused"},
    {Fact::Id::handler_failed, "handler_failed"},
    {Fact::Id::gave_up, "gave_up"},
    {Fact::Id::unresolved, "unresolved"},
    {Fact::Id::address_chosen, "address_chosen"},
    {Fact::Id::isolated, "isolated"},
    {Fact::Id::no_bonds, "no_bonds"},
    {Fact::Id::serf_missing, "serf_missing"},
    {Fact::Id::serf_member, "serf_member"},
    {Fact::Id::serf_dropped, "serf_dropped"},
    {Fact::Id::serf_file, "serf_file"},
    {Fact::Id::serf_rejoined, "serf_rejoined"},
    {Fact::Id::serf_name_vote, "serf_name_vote"},
    {Fact::Id::probe_answered, "probe_answered"},
    {Fact::Id::state_changed, "state_changed"},
    {Fact::Id::forgotten, "forgotten"},
    {Fact::Id::serf_status, "serf_status"},
    {Fact::Id::serf_rejoining, "serf_rejoining"},
    {Fact::Id::reconnected, "reconnected"},
    {Fact::Id::name_in_use, "name_in_use"},
    {Fact::Id::name_released, "name_released"},
    {Fact::Id::messages_missed, "messages_missed"},
    {Fact::Id::state_refused, "state_refused"},
    {Fact::Id::state_exhausted, "state_exhausted"},
    {Fact::Id::key_rotation_due, "key_rotation_due"},
    {Fact::Id::transport_changed, "transport_changed"},
    {Fact::Id::tls_failed, "tls_failed"},
    {Fact::Id::tls_reloaded, "tls_reloaded"},
    {Fact::Id::tls_reload_failed, "tls_reload_failed"},
};
static_assert(gapless(fact_names));

}  // namespace

const char* to_string(Errc code) { return find(errc_names, code); }
const char* to_string(MemberState state) { return find(state_names, state); }
const char* to_string(Event::Kind kind) { return find(event_names, kind); }
const char* to_string(Cause cause) { return find(cause_names, cause); }
const char* to_string(Evidence evidence) { return find(evidence_names, evidence); }
const char* to_string(Fact::Level level) { return find(level_names, level); }
const char* to_string(Fact::Id id) { return find(fact_names, id); }

}  // namespace gossipod::inline v0
