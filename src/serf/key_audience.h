// KeyAudience: decides which members a key query must await. A query is faster than the gossip of a
// join, so the local member list is not enough: a member that misses a rotation is cut off.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "serf/context.h"

namespace gossipod::serf {

class KeyAudience {
 public:
  using Digest = std::uint64_t;  // of a set of member names
  // Called for each awaited member that was not live when the query was sent.
  using OnNewcomer = std::function<void(const swim::Identity&)>;

  KeyAudience(Context& context, OnNewcomer on_newcomer)
      : context_{context}, on_newcomer_{std::move(on_newcomer)} {}

  void on_join(const swim::Identity& who);
  void on_join_intent(const std::string& name);
  // A member that returns is listed as gone until it refutes that. Call this when one may be
  // returning: after a member has gone, and after a join that added no member.
  void expect_return() { expects_return_until_ = context_.now + announcement_time(); }

  // How long gossip may need to announce a join.
  [[nodiscard]] Duration announcement_time() const;
  // Of the live members, for this node's responses. Empty while a return is expected.
  [[nodiscard]] std::optional<Digest> digest() const;

  // The remaining functions describe one query, from begin() to end().
  void begin();
  void on_response(const std::string& from, std::optional<Digest> digest);
  [[nodiscard]] std::size_t responses() const { return roll_->answered.size(); }
  [[nodiscard]] bool all_responded() const { return roll_->silent.empty(); }
  // True if no responder can know a live member that has not responded.
  [[nodiscard]] bool is_confirmed() const;
  // Exchanges state with responders whose digests differ, once for each digest.
  void ask_for_unknown_members();
  // Returns the members that should have responded, but have not.
  std::vector<std::string> end();

 private:
  struct Roll {
    std::set<std::string, std::less<>> silent{}, answered{};
    std::map<Digest, std::string> digests{};  // with a responder to exchange state with, if any
    bool lacks_digest = false;
  };

  void await(const swim::Identity& who);
  [[nodiscard]] std::map<Digest, std::string> unexplained_digests() const;
  [[nodiscard]] const swim::Identity* find_left(std::string_view name) const;

  Context& context_;
  OnNewcomer on_newcomer_;
  std::optional<Roll> roll_;                    // empty while no query is running
  std::map<std::string, TimePoint> returning_;  // left members that announced a join, and deadlines
  TimePoint expects_return_until_ = TimePoint::min();
};

}  // namespace gossipod::serf
