#include "swim/sync/push_pull_server.h"

#include <algorithm>
#include <utility>

namespace gossipod::swim {

void PushPullServer::on_request(TimePoint now, StreamId stream, const Endpoint& from,
                                const wire::PushPull& request) {
  const bool merges_first =
      merger_.is_brief_accusation(request) || merger_.is_rejoin_during_leave(request);
  if (merges_first) merge_request(now, from, request);
  // Otherwise the response has the state before the merge. A refusal does not show on the wire.
  if (unheard_ == 0 && owed_.empty()) {
    answer(stream, encoder_.scope_of(request));
  } else {
    if (owed_.empty()) answer_at_ = now + answer_longest;
    owed_.push_back({stream, encoder_.scope_of(request)});
  }
  if (!merges_first) merge_request(now, from, request);
}

void PushPullServer::merge_request(TimePoint now, const Endpoint& from,
                                   const wire::PushPull& request) {
  const auto error = merger_.merge(now, from, request);
  if (!error) return;
  context_.reporter.count(Counter::push_pulls_failed);
  context_.reporter.tell_limited(
      now, Fact::Level::warning, Fact::Id::push_pull_failed,
      {{"peer", to_string(from)}, {"reason", std::string_view{error->detail}}});
}

void PushPullServer::answer(StreamId stream, const PushPullEncoder::Scope& scope) {
  exchanges_.write(stream, encoder_.state(scope));
  exchanges_.finish(stream);
}

void PushPullServer::answer_owed() {
  // Only consecutive responses share their encoding and compression.
  std::ranges::stable_sort(owed_, {}, &Owed::scope);
  for (const Owed& owed : std::exchange(owed_, {})) answer(owed.stream, owed.scope);
  answer_at_ = never;
}

}  // namespace gossipod::swim
