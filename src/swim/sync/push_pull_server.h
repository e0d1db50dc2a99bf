// PushPullServer: answers push-pulls. Requests that arrive together are all merged first. They then
// get one response, which is encoded once and lists all of their senders.
#pragma once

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
                  const wire::PushPull& request);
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

  void merge_request(TimePoint now, const Endpoint& from, const wire::PushPull& request);
  void answer(StreamId stream, const PushPullEncoder::Scope& scope);
  void answer_owed();

  std::vector<Owed> owed_;       // push-pulls that were taken and not answered
  TimePoint answer_at_ = never;  // all of them, at the latest
  std::size_t unheard_ = 0;
};

}  // namespace gossipod::swim
