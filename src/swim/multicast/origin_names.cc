#include "swim/multicast/origin_names.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "swim/gossip/broadcast_number.h"
#include "swim/multicast/session_number.h"
#include "wire/multicast_frame.h"
#include "wire/name_trailer.h"

namespace gossipod::swim {
namespace {

// It depends on the ID, so that two names do not collide in every broadcast.
std::int64_t origin_hash(std::uint32_t id, std::string_view origin) {
  return static_cast<std::int64_t>(split_mix(common_hash(origin) + id) >> 32U);
}

}  // namespace

std::int64_t draw_named_number(Rng& rng, std::string_view origin, Bytes payload) {
  while (true) {
    const auto id = static_cast<std::uint32_t>(rng.next() >> 33U);
    const std::int64_t number = broadcast_number(id, payload) ^ origin_hash(id, origin);
    if (id != 0 && !has_session_tag(number)) return number;
  }
}

bool is_multicast_copy(std::int64_t number, Bytes payload) {
  return has_session_tag(number) && !has_short_mark(number, payload);
}

void OriginNames::on_frame(const MemberTable& table, Bytes encoded, std::string_view name) {
  const auto frame = wire::decode_frame(encoded);
  const auto* const data = frame ? std::get_if<wire::DataFrame>(&*frame) : nullptr;
  if (data == nullptr) return;
  if (const auto member = table.find(data->origin); member && name.empty()) {
    name = table[*member].identity->name();
  }
  on_session(data->session, name);
}

void OriginNames::on_session(std::uint64_t session, std::string_view name) {
  if (is_session_of(session, name))
    remember(GossipNumber::of(session, 0), wire::checked_name(name));
}

void OriginNames::remember(std::int64_t number, std::string_view name) {
  constexpr std::size_t sessions_max = 1024;
  if (name.empty() || !has_session_tag(number) || !origin_of_session(number).empty()) return;
  if (sessions_.size() == sessions_max) sessions_.erase(sessions_.begin());
  const std::uint64_t prefix = GossipNumber::parse(number).session_prefix;
  sessions_.push_back({prefix, std::string{name}});
  for (Waiting& one : waiting_) {
    if (GossipNumber::parse(one.number).session_prefix == prefix) one.origin = name;
  }
  std::ranges::stable_partition(waiting_, [](const Waiting& one) { return !one.origin.empty(); });
}

bool OriginNames::hold(TimePoint now, const Endpoint& from, std::int64_t number, Bytes payload) {
  constexpr std::chrono::seconds wait_max{2};
  constexpr std::size_t waiting_max = 256;  // gossip carries about 100 per second
  if (!is_multicast_copy(number, payload) || waiting_.size() == waiting_max) return false;
  waiting_.push_back({from, number, {payload.begin(), payload.end()}, {}, now + wait_max});
  return true;
}

std::optional<OriginNames::Waiting> OriginNames::poll(TimePoint now) {
  if (waiting_.empty()) return std::nullopt;
  if (waiting_.front().origin.empty() && waiting_.front().due > now) return std::nullopt;
  Waiting ready = std::move(waiting_.front());
  waiting_.erase(waiting_.begin());
  return ready;
}

std::string_view OriginNames::origin_of_session(std::int64_t number) const {
  const auto found =
      std::ranges::find(sessions_, GossipNumber::parse(number).session_prefix, &Session::prefix);
  return found == sessions_.end() ? std::string_view{} : found->origin;
}

std::string_view OriginNames::find(const MemberTable& table, std::int64_t number,
                                   Bytes payload) const {
  const std::uint32_t id = broadcast_id(number);
  const std::int64_t hash = number ^ broadcast_number(id, payload);
  if (hash == 0) return {};  // the origin is an older release
  if (has_session_tag(number)) return origin_of_session(number);
  std::string_view origin;
  for (const MemberIndex member : table.order()) {
    const std::string_view name = table[member].identity->name();
    if (origin_hash(id, name) != hash) continue;
    if (!origin.empty()) return {};
    origin = name;
  }
  return origin;
}

}  // namespace gossipod::swim
