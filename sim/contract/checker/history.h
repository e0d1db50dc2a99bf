// History: the injected faults, and the calls and events that applications saw. Plain data;
// ../README.md defines each field.
#pragma once

#include <gossipod/state.h>

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::sim::contract {

using Seconds = double;
inline constexpr Seconds forever = std::numeric_limits<Seconds>::infinity();

// Points to a literal, or into History::intern().
using Text = std::string_view;

enum class Type : std::uint8_t {
  start,
  stop,
  pause,
  resume,
  stop_reading,
  resume_reading,
  fault,
  heal,
  send,
  join,
  leave,
  write,
  sync_state,
  deliver,
  missed,
  member,
  isolated,
  reconnected,
  state,
  lists,
  holds,
};
enum class Kind : std::uint8_t { broadcast, event, query };
enum class Status : std::uint8_t { alive, dead, left, gone };

struct Settings {
  Text addr{};
  bool serf = false;
  bool multicast = true;
  bool foreign = false;
  bool state = false;
  bool snapshot = false;
  bool polls = false;
  bool datagrams = true;
  bool fallback = true;
  std::uint64_t state_bytes = 256 << 20;
  std::uint64_t queue_bytes = 8 << 20;
  std::uint64_t bandwidth = 16 << 20;
  Seconds interval = 1;
  Seconds leave_delay = 1;
  Seconds clock = 0;
};

struct Fault {
  std::optional<std::vector<Text>> from{};  // nullopt: all addresses
  std::optional<std::vector<Text>> to{};
  bool udp = false;
  bool tcp = false;
  double loss = 0;
  Seconds latency = 0;
  std::uint64_t mtu = 0;  // 0: unlimited
};

// The fields that the most frequent records do not need.
struct Details {
  Settings settings{};
  Fault fault{};
  std::optional<std::vector<Text>> to{};
  bool replay = false;
  Text reason{};
  std::optional<Stamp> stamp{};
  std::optional<Stamp> before{};
  std::optional<Text> digest{};
  std::optional<std::uint64_t> change{};
  std::map<Text, Stamp> maps{};
};

struct Record {
  Type type{};
  Kind kind{};
  Status status{};
  Seconds t = 0;
  Seconds t2 = 0;
  Text p{};
  Text name{};  // also the sender of `missed`
  Text result = "ok";
  std::uint64_t id = 0;
  std::uint64_t count = 0;
  std::uint64_t bytes = 0;
  Seconds timeout = 0;
  Seconds wait = 0;
  Seconds queued = forever;  // unknown
  std::shared_ptr<const Details> details{};

  [[nodiscard]] bool ok() const { return result == "ok"; }
};
using Records = std::vector<const Record*>;

struct Header {
  std::uint64_t seed = 0;
  Seconds lag = 0;
  Seconds end = 0;
};

class History {
 public:
  Header header;
  std::vector<Record> records;

  [[nodiscard]] Text intern(std::string_view text) {
    const auto found = texts_->find(text);
    return found != texts_->end() ? *found : *texts_->emplace(text).first;
  }

  [[nodiscard]] Records all() const {
    Records result;
    result.reserve(records.size());
    for (const Record& record : records) result.push_back(&record);
    return result;
  }

 private:
  using Texts = std::set<std::string, std::less<>>;
  std::shared_ptr<Texts> texts_ = std::make_shared<Texts>();  // copies point into it too
};

}  // namespace gossipod::sim::contract
