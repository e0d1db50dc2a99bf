#include "serf/rejoin.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <span>

namespace gossipod::serf {

void Rejoin::begin(const Snapshot& snapshot) {
  for (const bool failed : {false, true}) {
    const std::size_t first = candidates_.size();
    for (const auto& [name, known] : snapshot.members) {
      const bool ours = name == context_.config.name || known.endpoint == context_.endpoint();
      if (ours || known.failed != failed) continue;
      candidates_.push_back({name, known.endpoint});
      const Tags tags = known.metadata.empty() ? Tags{} : decode_tags(as_bytes(known.metadata));
      roster_.expect({name, known.endpoint, tags, failed ? Status::failed : Status::alive});
    }
    context_.rng.shuffle(std::span{candidates_}.subspan(first));
  }
  if (candidates_.empty()) return;
  for (const Candidate& one : candidates_) context_.snapshot_peers.emplace(one.name, one.endpoint);
  context_.reporter.tell(context_.now, Fact::Level::debug, Fact::Id::serf_rejoining,
                         {{"members", std::uint64_t{candidates_.size()}}});
  const std::size_t retried = std::min(candidates_.size(), limits::lost_members_max);
  for (const Candidate& one : std::span{candidates_}.first(retried)) {
    context_.node.look_for(context_.now, {one.endpoint, one.name});
  }
  try_next();
}

void Rejoin::try_next() {
  if (joined_ || context_.leaving || tried_ == candidates_.size()) return;
  const Candidate& next = candidates_[tried_++];
  const auto join = context_.operation(
      [this, &next](const Result<void>& outcome) { on_outcome(next, outcome.has_value()); });
  context_.node.join(context_.now, join, {next.endpoint, next.name});
  context_.call_in(attempt_delay, [this, tried = tried_] {
    if (tried == tried_) try_next();
  });
}

void Rejoin::on_outcome(const Candidate& tried, bool joined) {
  if (joined_) return;
  joined_ = joined;
  if (joined) {
    const std::string address = to_string(tried.endpoint);
    context_.reporter.tell(context_.now, Fact::Level::info, Fact::Id::serf_rejoined,
                           {{"member", tried.name}, {"address", address}});
  } else if (++failed_ == candidates_.size()) {
    context_.reporter.tell(context_.now, Fact::Level::warning, Fact::Id::serf_rejoined,
                           {{"member", ""}, {"address", ""}});
  }
  if (!in_progress()) await_others();
  try_next();
}

// A join omits suspects, which need time to refute. A node whose name is in use learns no members.
void Rejoin::await_others() {
  constexpr int intervals = 5;
  context_.call_in(intervals * context_.config.probing_interval, [this] {
    if (context_.leaving) return;
    context_.node.name_in_use() ? await_others() : roster_.report_expected();
  });
}

}  // namespace gossipod::serf
