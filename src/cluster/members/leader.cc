#include <gossipod/leader.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <system_error>
#include <utility>

#include "base/text.h"
#include "serf/codec.h"
#include "serf/messages.h"

namespace gossipod::inline v0 {
namespace {

constexpr std::string_view word = "candidate=";

bool belongs_to_a_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '-';
}

std::optional<std::uint64_t> number_in_text(std::string_view metadata) {
  for (auto at = metadata.find(word); at != std::string_view::npos;
       at = metadata.find(word, at + 1)) {
    if (at > 0 && belongs_to_a_word(metadata[at - 1])) continue;
    const std::string_view rest = metadata.substr(at + word.size());
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), number);
    if (error != std::errc{}) continue;
    if (end == rest.data() + rest.size() || !belongs_to_a_word(*end)) return number;
  }
  return std::nullopt;
}

// Metadata is arbitrary and may come from another program. This does not call serf::tags_of, which
// would link the Serf layer into every program.
std::optional<std::uint64_t> number_in(std::string_view metadata) {
  const Bytes bytes = as_bytes(metadata);
  if (bytes.empty() || bytes[0] != serf::TagMap::type) return number_in_text(metadata);
  serf::TagMap tags;
  wire::Reader in{bytes.subspan(1)};
  wire::Decoder<serf::dialect>{in}.read(tags.value);
  if (!in.ok() || in.consumed() != bytes.size() - 1) return number_in_text(metadata);
  std::optional<std::uint64_t> number;
  for (const auto& [key, value] : serf::items(tags.value)) {
    if (const auto own = key == "candidate" ? parse_number(value) : std::nullopt) return own;
    if (!number) number = number_in_text(value);
  }
  return number;
}

}  // namespace

std::string candidacy(const Members& members, std::chrono::system_clock::time_point now) {
  const auto since = std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch());
  auto number = static_cast<std::uint64_t>(std::max<std::int64_t>(since.count(), 0));
  for (const MemberEntry& member : members) {
    const auto other = number_in(member.metadata());
    if (!other) continue;
    const bool top = *other == std::numeric_limits<std::uint64_t>::max();
    number = std::max(number, top ? *other : *other + 1);
  }
  return std::string{word} + std::to_string(number);
}

std::optional<Member> leader_hint(const Members& members) {
  const MemberEntry* first = nullptr;
  std::uint64_t least = 0;
  for (const MemberEntry& member : members) {
    const auto number = number_in(member.metadata());
    if (!number || (first != nullptr && *number > least)) continue;
    if (first != nullptr && *number == least && member.name() > first->name()) continue;
    first = &member;
    least = *number;
  }
  if (first == nullptr) return std::nullopt;
  return first->copy();
}

LeaderHandler::LeaderHandler(Change on_change, std::shared_ptr<EventHandler> next)
    : on_change_{std::move(on_change)}, next_{std::move(next)} {}

const Member* LeaderHandler::first() const {
  const auto least = std::ranges::min_element(  // ties go to the smallest name
      candidates_, {}, [](const auto& each) { return each.second.number; });
  return least == candidates_.end() ? nullptr : &least->second.member;
}

void LeaderHandler::on_event(const Event& event) {
  const bool concerns_members = note(event);  // first, because the next handler may throw
  if (next_) next_->on_event(event);
  if (concerns_members) notify_if_changed();
}

bool LeaderHandler::note(const Event& event) {
  switch (event.kind) {
    case Event::Kind::join:
    case Event::Kind::update:
    case Event::Kind::alive:
    case Event::Kind::suspect:
      if (const auto number = number_in(event.member.metadata)) {
        candidates_.insert_or_assign(event.member.name, Candidate{*number, event.member});
      } else {
        candidates_.erase(event.member.name);
      }
      return true;
    case Event::Kind::leave:
    case Event::Kind::dead:
      candidates_.erase(event.member.name);
      return true;
    default:
      return false;
  }
}

void LeaderHandler::notify_if_changed() {
  const Member* const now = first();
  if (now != nullptr ? notified_ == now->name : !notified_) return;
  notified_ = now != nullptr ? std::optional{now->name} : std::nullopt;
  on_change_(now != nullptr ? std::optional{*now} : std::nullopt);
}

}  // namespace gossipod::inline v0
