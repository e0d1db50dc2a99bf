// Recorder: keeps the recent history of each member, within client_limits::recorder_bytes.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/catalog/directory.h"

namespace gossipod::app::agent {

struct Step {
  enum class Kind : std::uint8_t {
    join,
    leave,
    dead,
    suspect,
    alive,
    update,
    refuted,
    conflict,
    probe_failed,
    confirmed,
  };
  Kind kind = Kind::join;
  WallTime at{};
  std::string by{};  // for a conflict, the other address
  Cause cause = Cause::unknown;
  Evidence evidence = Evidence::none;
  std::uint32_t confirmations = 0;
  // This agent's own health at the time.
  std::uint32_t health_score = 0;
  std::uint32_t late_turns = 0;  // event-loop stalls in the preceding minute
};
[[nodiscard]] const char* kind_name(Step::Kind kind);

class Recorder {
 public:
  // At a limit, evicts this member's oldest step or the oldest step overall.
  void add(const std::string& member, Step step);
  [[nodiscard]] std::vector<Step> history(std::string_view member) const;  // oldest first
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Entry {
    const std::string* member;
    Step step;
  };
  using Members = std::map<std::string, std::vector<std::list<Entry>::iterator>, std::less<>>;
  void drop_oldest(Members::iterator member);

  std::list<Entry> entries_;
  Members members_;
  std::size_t bytes_ = 0;
};

}  // namespace gossipod::app::agent
