// SyncCalls: the calls of sync_state() that are in progress. A call succeeds when this node has
// compared its maps with one other member since the call, and each member that was live at the call
// is gone, has no state, or has its map here. The comparison alone proves nothing, because that
// member may be a newcomer too.
#pragma once

#include <gossipod/error.h>
#include <gossipod/swim/types.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "swim/members/node_view.h"
#include "swim/state/replicas.h"

namespace gossipod::swim {

class SyncCalls : private NodeView {
 public:
  SyncCalls(Context& context, const MemberTable& table, const Replicas& replicas)
      : NodeView{context, table}, replicas_{replicas} {}

  void add(TimePoint now, OperationId operation);

  // When the calls need the next comparison, or `never`.
  [[nodiscard]] TimePoint compare_at() const { return calls_.empty() ? never : compare_at_; }
  // Returns the number of the last call that the comparison serves.
  [[nodiscard]] std::uint64_t on_comparison_started(TimePoint now);
  void on_compared(TimePoint now, std::uint64_t last_call, bool finished);
  void on_comparison_failed(TimePoint now);
  // Any pull has failed.
  void on_error(const Error& why);

  // Ends the calls that are complete or hopeless. Call after each input.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

 private:
  struct Call {
    OperationId operation = 0;
    std::uint64_t number = 0;
    TimePoint progress_at{};
    std::vector<MemberIndex> members{};  // the others that were live at the call
    std::vector<MemberIndex> missing{};  // of those
    std::optional<Error> failure{};      // of the last pull
  };
  [[nodiscard]] Duration patience() const { return 30 * context_.config.probing_interval; }
  [[nodiscard]] bool is_missing(MemberIndex member) const;
  [[nodiscard]] bool is_cut_off() const;
  // Nothing while the call goes on.
  [[nodiscard]] std::optional<Result<void>> advance(TimePoint now, Call& call) const;

  const Replicas& replicas_;
  std::vector<Call> calls_;
  std::uint64_t last_call_ = 0;
  std::uint64_t compared_ = 0;  // the last call that a finished comparison has served
  TimePoint compare_at_ = never;
};

}  // namespace gossipod::swim
