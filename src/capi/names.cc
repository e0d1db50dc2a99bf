// Checks the constants of c.h against the C++ enums, and maps them to names.
#include <gossipod/c.h>
#include <gossipod/cause.h>
#include <gossipod/error.h>
#include <gossipod/event.h>
#include <gossipod/member.h>
#include <gossipod/observer.h>

#include <cstdint>
#include <type_traits>
#include <utility>

using gossipod::Cause;
using gossipod::Errc;
using gossipod::Event;
using gossipod::Evidence;
using gossipod::Fact;
using gossipod::MemberState;

namespace {

template <class E>
constexpr std::int32_t number(E value) {
  return static_cast<std::int32_t>(value);
}

static_assert(GOSSIPOD_INVALID_CONFIG == number(Errc::invalid_config));
static_assert(GOSSIPOD_INVALID_ADDRESS == number(Errc::invalid_address));
static_assert(GOSSIPOD_ADDRESS_IN_USE == number(Errc::address_in_use));
static_assert(GOSSIPOD_NO_SEED_ANSWERED == number(Errc::no_seed_answered));
static_assert(GOSSIPOD_STOPPED == number(Errc::stopped));
static_assert(GOSSIPOD_TIMED_OUT == number(Errc::timed_out));
static_assert(GOSSIPOD_UNKNOWN_MEMBER == number(Errc::unknown_member));
static_assert(GOSSIPOD_TOO_LARGE == number(Errc::too_large));
static_assert(GOSSIPOD_CONNECTION_FAILED == number(Errc::connection_failed));
static_assert(GOSSIPOD_PROTOCOL == number(Errc::protocol));
static_assert(GOSSIPOD_REMOTE == number(Errc::remote));
static_assert(GOSSIPOD_VETOED == number(Errc::vetoed));
static_assert(GOSSIPOD_KEY_ABSENT == number(Errc::key_absent));
static_assert(GOSSIPOD_KEY_IN_USE == number(Errc::key_in_use));
static_assert(GOSSIPOD_UNSUPPORTED == number(Errc::unsupported));
static_assert(GOSSIPOD_SYSTEM == number(Errc::system));
static_assert(GOSSIPOD_CANCELLED == number(Errc::cancelled));
static_assert(GOSSIPOD_UNRESOLVED == number(Errc::unresolved));
static_assert(GOSSIPOD_BUSY == number(Errc::busy));
static_assert(GOSSIPOD_NAME_TAKEN == number(Errc::name_taken));
static_assert(GOSSIPOD_ALREADY_LEFT == number(Errc::left));

static_assert(GOSSIPOD_ALIVE == number(MemberState::alive));
static_assert(GOSSIPOD_SUSPECT == number(MemberState::suspect));
static_assert(GOSSIPOD_DEAD == number(MemberState::dead));
static_assert(GOSSIPOD_LEFT == number(MemberState::left));

static_assert(GOSSIPOD_EVENT_JOIN == number(Event::Kind::join));
static_assert(GOSSIPOD_EVENT_LEAVE == number(Event::Kind::leave));
static_assert(GOSSIPOD_EVENT_DEAD == number(Event::Kind::dead));
static_assert(GOSSIPOD_EVENT_SUSPECT == number(Event::Kind::suspect));
static_assert(GOSSIPOD_EVENT_ALIVE == number(Event::Kind::alive));
static_assert(GOSSIPOD_EVENT_UPDATE == number(Event::Kind::update));
static_assert(GOSSIPOD_EVENT_REFUTED == number(Event::Kind::refuted));
static_assert(GOSSIPOD_EVENT_CONFLICT == number(Event::Kind::conflict));
static_assert(GOSSIPOD_EVENT_MESSAGE == number(Event::Kind::message));
static_assert(GOSSIPOD_EVENT_ISOLATED == number(Event::Kind::isolated));
static_assert(GOSSIPOD_EVENT_RECONNECTED == number(Event::Kind::reconnected));
static_assert(GOSSIPOD_EVENT_MISSED == number(Event::Kind::missed));
static_assert(GOSSIPOD_EVENT_STATE_CHANGED == number(Event::Kind::state_changed));

static_assert(GOSSIPOD_CAUSE_UNKNOWN == number(Cause::unknown));
static_assert(GOSSIPOD_CAUSE_OWN_PROBE == number(Cause::own_probe));
static_assert(GOSSIPOD_CAUSE_CLAIM == number(Cause::claim));
static_assert(GOSSIPOD_CAUSE_SUSPICION == number(Cause::suspicion));
static_assert(GOSSIPOD_CAUSE_GOODBYE == number(Cause::goodbye));
static_assert(GOSSIPOD_CAUSE_REMOVAL == number(Cause::removal));

static_assert(GOSSIPOD_EVIDENCE_NONE == number(Evidence::none));
static_assert(GOSSIPOD_EVIDENCE_SILENCE == number(Evidence::silence));
static_assert(GOSSIPOD_EVIDENCE_REFUSED == number(Evidence::refused));
static_assert(GOSSIPOD_EVIDENCE_BOND_ENDED == number(Evidence::bond_ended));

// Offset by one, so that 0 can select the default.
static_assert(GOSSIPOD_LOG_TRACE == number(Fact::Level::trace) + 1);
static_assert(GOSSIPOD_LOG_DEBUG == number(Fact::Level::debug) + 1);
static_assert(GOSSIPOD_LOG_INFO == number(Fact::Level::info) + 1);
static_assert(GOSSIPOD_LOG_WARNING == number(Fact::Level::warning) + 1);
static_assert(GOSSIPOD_LOG_ERROR == number(Fact::Level::error) + 1);

// Returns "unknown" for an invalid value.
template <class E>
const char* name_of(std::int32_t value) {
  if (!std::in_range<std::underlying_type_t<E>>(value)) return "unknown";
  return to_string(static_cast<E>(value));
}

}  // namespace

uint32_t gossipod_version(void) { return GOSSIPOD_VERSION; }
const char* gossipod_version_text(void) { return GOSSIPOD_VERSION_TEXT; }
const char* gossipod_status_name(gossipod_status status) {
  return status == GOSSIPOD_OK ? "ok" : name_of<Errc>(status);
}
const char* gossipod_state_name(int32_t state) { return name_of<MemberState>(state); }
const char* gossipod_event_name(int32_t kind) { return name_of<Event::Kind>(kind); }
const char* gossipod_cause_name(int32_t cause) { return name_of<Cause>(cause); }
const char* gossipod_evidence_name(int32_t evidence) { return name_of<Evidence>(evidence); }
