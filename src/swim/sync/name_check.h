// NameCheck: what the responses to push-pulls say about this node's name.
#pragma once

#include <optional>
#include "swim/claims/local_member.h"
#include "swim/sync/join_retries.h"

namespace gossipod::swim {

struct NameCheckParts : NodeView {
  const LocalMember& local_;
};

class NameCheck : private NameCheckParts {
 public:
  explicit NameCheck(const NameCheckParts& parts) : NameCheckParts{parts} {}

  // Why the response to a join does not make this node a member. It has the seed's state before the
  // join, and a seed accepts no known name at another address.
  struct Doubt {
    Error why;
    std::optional<JoinRetries::Namesake> namesake{};
    bool reached_self = false;
    // The namesake is suspected or dead, so this node is about to become a member.
    [[nodiscard]] bool merge() const { return namesake && !namesake->alive; }
  };
  // Also logs when this node's name turns out to be in use, and when it becomes free.
  [[nodiscard]] std::optional<Doubt> doubt(TimePoint now, const PushPullRequest& request,
                                           const wire::PushPull& remote);
  // True if the known members list another live process under this node's name.
  [[nodiscard]] bool name_is_taken() const { return name_is_taken_ && table_.live() > 1; }
  [[nodiscard]] bool name_in_use() const { return name_in_use_; }

 private:
  [[nodiscard]] std::optional<Doubt> find_doubt(const Endpoint& seed,
                                                const wire::PushPull& remote) const;

  bool name_in_use_ = false;           // at another address, according to the last reply
  bool rejected_while_alone_ = false;  // so no member has accepted this node under that name
  bool name_is_taken_ = false;         // both hold, and the other process is alive
};

}  // namespace gossipod::swim
