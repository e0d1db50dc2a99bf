#include "testbed.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace gossipod::sim::experiments {
namespace {

using Kind = swim::Event::Kind;
using std::chrono::milliseconds;
using std::chrono::seconds;

WorldOptions options_of(std::size_t members, const Variant& variant) {
  WorldOptions options;
  options.members = members;
  options.configure = variant.configure;
  options.lacks_framing = variant.lacks_framing;
  options.check_every = 1024;
  return options;
}

}  // namespace

double seconds_of(Duration span) { return std::chrono::duration<double>(span).count(); }

Testbed::Testbed(std::uint64_t seed, std::size_t members, const Variant& variant, Duration rest)
    : world_{seed, options_of(members, variant)}, random_{seed} {
  world_.start_all_joined();
  world_.run_for(rest);
  // A member that missed a join learns of it through anti-entropy (push-pull).
  for (int tries = 0; tries < 60 && !world_.settled(); ++tries) world_.run_for(seconds{5});
  world_.run_for(milliseconds{below(1000)});
  world_.forget_heard();
}

std::vector<std::size_t> Testbed::choose(std::size_t count) {
  std::vector<std::size_t> all(size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = i;
  for (std::size_t i = 0; i < count; ++i) std::swap(all[i], all[i + below(all.size() - i)]);
  all.resize(count);
  return all;
}

void Testbed::watch(Duration span, const MemberFilter& is_healthy, Outcome& outcome) {
  const auto all_members = [](std::size_t) { return true; };
  const Traffic before = sent_by(all_members);
  std::size_t running = 0;
  std::size_t healthy = 0;
  for (std::size_t i = 0; i < size(); ++i) {
    running += world_.runs(i) ? 1 : 0;
    healthy += world_.runs(i) && is_healthy(i) ? 1 : 0;
  }
  for (Duration left = span; left > Duration{0}; left -= seconds{10}) {
    world_.run_for(std::min<Duration>(left, seconds{10}));
    count_events(is_healthy, outcome);
  }
  const Traffic after = sent_by(all_members);
  outcome.packets += after.packets - before.packets;
  outcome.bytes += after.bytes - before.bytes;
  outcome.member_seconds += static_cast<double>(running) * seconds_of(span);
  outcome.watched += static_cast<double>(healthy * (running - healthy)) * seconds_of(span);
}

void Testbed::count_events(const MemberFilter& is_healthy, Outcome& outcome) {
  for (const Heard& heard : world_.heard()) {
    const std::size_t about = index_of(heard.about);
    if (about == heard.by || !world_.runs(about)) continue;
    const bool by_healthy = is_healthy(heard.by);
    if (!is_healthy(about)) {
      if (by_healthy && (heard.kind == Kind::dead || heard.kind == Kind::join)) ++outcome.changes;
    } else if (heard.kind == Kind::dead) {
      ++outcome.removed;
      if (by_healthy) ++outcome.removed_by_healthy;
    } else if (heard.kind == Kind::suspect) {
      ++outcome.suspected;
    }
  }
  world_.forget_heard();
}

Testbed::Traffic Testbed::sent_by(const MemberFilter& filter) const {
  Traffic sent;
  for (std::size_t i = 0; i < size(); ++i) {
    if (!world_.runs(i) || !filter(i)) continue;
    sent.packets += world_.counter(i, Counter::packets_sent);
    sent.bytes += world_.counter(i, Counter::packets_sent_bytes) +
                  world_.counter(i, Counter::streams_sent_bytes);
  }
  return sent;
}

std::size_t Testbed::index_of(std::string_view name) {
  std::size_t member = 0;
  std::from_chars(name.data() + 1, name.data() + name.size(), member);
  return member;
}

Testbed::MemberFilter all_but(std::size_t members, const std::vector<std::size_t>& excluded) {
  std::vector<bool> is_excluded(members);
  for (const std::size_t member : excluded) is_excluded[member] = true;
  return
      [is_excluded = std::move(is_excluded)](std::size_t member) { return !is_excluded[member]; };
}

}  // namespace gossipod::sim::experiments
