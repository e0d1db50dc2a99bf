// PushPullServer: answers push-pulls. Requests that arrive together are all merged first. They then
// get one response, which is encoded once and lists all of their senders.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>
#include "swim/sync/push_pull_encoder.h"
#include "swim/sync/push_pull_merger.h"

namespace gossipod::swim {

struct PushPullServerParts {
  Context& context_;
  Exchanges& exchanges_;
  PushPullEncoder& encoder_;
  PushPullMerger& merger_;
};

class PushPullServer : private PushPullServerParts {
 public:
  explicit PushPullServer(const PushPullServerParts& parts) : PushPullServerParts{parts} {}

  void on_request(TimePoint now, StreamId stream, const Endpoint& from,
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

  // The number of incoming streams whose request has not arrived yet.
  void expect(std::size_t unheard) { unheard_ = unheard; }
  // Sends the responses that need not wait any longer.
  void poll() {
    if (unheard_ == 0 && !owed_.empty()) answer_owed();
  }
  void on_deadline(TimePoint now) {
    if (answer_at_ <= now) answer_owed();
  }
  [[nodiscard]] TimePoint next_deadline() const { return answer_at_; }

 private:
  struct Owed {
    StreamId stream;
    PushPullEncoder::Scope scope;
  };
  static constexpr Duration answer_longest = std::chrono::milliseconds{50};

  void merge_request(TimePoint now, const Endpoint& from, const wire::PushPull& request) {
    const auto error = merger_.merge(now, from, request);
    if (!error) return;
    context_.reporter.count(Counter::push_pulls_failed);
    context_.reporter.tell_limited(
        now, Fact::Level::warning, Fact::Id::push_pull_failed,
        {{"peer", to_string(from)}, {"reason", std::string_view{error->detail}}});
  }

  void answer(StreamId stream, const PushPullEncoder::Scope& scope) {
    exchanges_.write(stream, encoder_.state(scope));
    exchanges_.finish(stream);
  }

  void answer_owed() {
    // Only consecutive responses share their encoding and compression.
    std::ranges::stable_sort(owed_, {}, &Owed::scope);
    for (const Owed& owed : std::exchange(owed_, {})) answer(owed.stream, owed.scope);
    answer_at_ = never;
  }

  std::vector<Owed> owed_;       // push-pulls that were taken and not answered
  TimePoint answer_at_ = never;  // all of them, at the latest
  std::size_t unheard_ = 0;
};

}  // namespace gossipod::swim
