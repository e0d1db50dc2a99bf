// PushPullEncoder: writes the requests and responses of push-pulls. A response that many joiners
// need is encoded once per change, and shared.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>
#include "swim/sync/mass_join.h"

namespace gossipod::swim {

struct PushPullEncoderParts : NodeView {
  const LocalMember& local_;
  const Comparison& comparison_;
  const NameCheck& names_;
  MassJoin& mass_join_;
};

class PushPullEncoder : private PushPullEncoderParts {
 public:
  explicit PushPullEncoder(const PushPullEncoderParts& parts) : PushPullEncoderParts{parts} {}

  // How the records of a message are written.
  enum class Form : std::uint8_t {
    memberlist,  // with keys; removed members are listed as dead
    keyed,       // with keys, for gossipod
    compact,     // without keys, for gossipod
  };
  // The part of the local state that a message contains. Equal scopes share one encoding.
  struct Scope {
    bool join = false;
    Form form = Form::memberlist;
    bool incremental = false;  // with the digest, and without the delegate's state
    std::uint32_t first = 0;   // the first position in the member table
    friend auto operator<=>(const Scope&, const Scope&) = default;
  };
  // Returns what the response to this request has to contain.
  [[nodiscard]] Scope scope_of(const wire::PushPull& request) const;
  [[nodiscard]] SharedBytes state(const Scope& scope);
  [[nodiscard]] SharedBytes question(const PushPullRequest& request);
  [[nodiscard]] Bytes user_state(bool join) const;

 private:
  // In a large cluster, a catch-up request lists the newest members. All requests go to those, so
  // they soon know each other. Listing the rest would cost more than it brings.
  static constexpr std::uint32_t newest_listed = 128;
  static constexpr std::size_t row_bytes_usual = 128;
  static constexpr std::size_t record_overhead_max = 96;  // bytes besides name and metadata

  // The members that a message lists besides this node.
  struct About {
    std::uint32_t first = 0;
    std::optional<MemberIndex> also{};
    std::optional<Incarnation> accuses_at{};  // `also` is listed as a suspect
    MassJoin::Range omitted{};
    Form form = Form::memberlist;
    wire::SyncFields sync{};  // `level` and `next` are filled in by encode()
  };
  struct Cached {
    // Shared while somebody still sends it, and gone then: it is as large as the whole table.
    std::weak_ptr<const LargeBytes> bytes;
    std::uint64_t epoch = 0;
    Scope scope;
    std::uint8_t level = 0;
    std::vector<std::uint8_t> user_state;
  };

  [[nodiscard]] LargeBytes encode(bool join, Bytes user_state, const About& about) const;

  std::array<Cached, 3> cached_;  // complete, for a join, compact
};

}  // namespace gossipod::swim
