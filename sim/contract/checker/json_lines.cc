#include "json_lines.h"

#include <algorithm>
#include <array>
#include <istream>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <type_traits>

namespace gossipod::sim::contract {
namespace {

using Json = nlohmann::ordered_json;

constexpr auto names_of(Type /*unused*/) {
  return std::to_array<Text>(
      {"start",  "stop",   "pause",    "resume",      "stop_reading", "resume_reading", "fault",
       "heal",   "send",   "join",     "leave",       "write",        "sync_state",     "deliver",
       "missed", "member", "isolated", "reconnected", "state",        "lists",          "holds"});
}
constexpr auto names_of(Kind /*unused*/) {
  return std::to_array<Text>({"broadcast", "event", "query"});
}
constexpr auto names_of(Status /*unused*/) {
  return std::to_array<Text>({"alive", "dead", "left", "gone"});
}

// The one description of the format, for both Reader and Writer.
template <class Codec>
void fields(Codec& io, Record& record, Details& details) {
  io.required("type", record.type);
  io.required("t", record.t);
  io.optional("t2", record.t2, record.t);
  const Type type = record.type;
  if (type != Type::fault && type != Type::heal) io.required("p", record.p);
  switch (type) {
    case Type::start: {
      const Settings usual;
      Settings& settings = details.settings;
      io.required("name", record.name);
      io.required("addr", settings.addr);
      io.optional("serf", settings.serf);
      io.optional("foreign", settings.foreign);
      io.optional("multicast", settings.multicast, !settings.foreign);
      io.optional("state", settings.state);
      io.optional("snapshot", settings.snapshot);
      io.optional("polls", settings.polls);
      io.optional("datagrams", settings.datagrams, true);
      io.optional("fallback", settings.fallback, !settings.foreign);
      io.optional("state_bytes", settings.state_bytes, usual.state_bytes);
      io.optional("queue_bytes", settings.queue_bytes, usual.queue_bytes);
      io.optional("bandwidth", settings.bandwidth, usual.bandwidth);
      io.optional("interval", settings.interval, usual.interval);
      io.optional("leave_delay", settings.leave_delay, usual.leave_delay);
      io.optional("clock", settings.clock);
      break;
    }
    case Type::fault:
      io.required("id", record.id);
      io.optional("from", details.fault.from);
      io.optional("to", details.fault.to);
      io.optional("udp", details.fault.udp);
      io.optional("tcp", details.fault.tcp);
      io.optional("loss", details.fault.loss);
      io.optional("latency", details.fault.latency);
      io.optional("mtu", details.fault.mtu);
      break;
    case Type::heal:
      io.required("id", record.id);
      break;
    case Type::send:
      io.required("id", record.id);
      io.required("kind", record.kind);
      io.required("bytes", record.bytes);
      if (record.kind == Kind::query) io.required("timeout", record.timeout);
      io.optional("to", details.to);
      io.optional("wait", record.wait);
      break;
    case Type::join:
      io.optional("replay", details.replay);
      break;
    case Type::leave:
      io.required("timeout", record.timeout);
      io.optional("reason", details.reason);
      break;
    case Type::write:
      io.optional("stamp", details.stamp);
      io.required("digest", details.digest);
      io.required("bytes", record.bytes);
      io.optional("change", details.change);
      break;
    case Type::sync_state:
      io.optional("maps", details.maps);
      break;
    case Type::deliver:
      io.required("id", record.id);
      io.optional("queued", record.queued, forever);
      break;
    case Type::missed:
      io.required("count", record.count);
      io.optional("sender", record.name);
      break;
    case Type::member:
    case Type::lists:
      io.required("name", record.name);
      io.required("status", record.status);
      break;
    case Type::state:
    case Type::holds:
      io.required("name", record.name);
      if (type == Type::state) io.optional("before", details.before);
      io.optional("stamp", details.stamp);
      io.optional("digest", details.digest);
      break;
    default:
      break;
  }
  if (type >= Type::send && type <= Type::sync_state) {
    io.optional("result", record.result, Text{"ok"});
  }
}

class Reader {
 public:
  Reader(const Json& object, History& history) : object_{object}, history_{history} {}

  template <class T>
  void required(const char* key, T& value) {
    known_.emplace_back(key);
    read(object_.at(key), value);
  }
  template <class T>
  void optional(const char* key, T& value, const T& usual = {}) {
    known_.emplace_back(key);
    value = usual;
    const auto found = object_.find(key);
    if (found != object_.end() && !found->is_null()) read(*found, value);
  }
  void reject_other_fields() const {
    for (auto field = object_.begin(); field != object_.end(); ++field) {
      if (std::ranges::count(known_, field.key()) > 0) continue;
      throw std::invalid_argument{"unknown field " + field.key()};
    }
  }

 private:
  template <class T>
  void read(const Json& json, T& value) {
    if constexpr (std::is_enum_v<T>) {
      const auto names = names_of(T{});
      const auto found = std::ranges::find(names, json.get_ref<const std::string&>());
      if (found == names.end()) throw std::invalid_argument{"unknown value " + json.dump()};
      value = static_cast<T>(found - names.begin());
    } else {
      json.get_to(value);
    }
  }
  void read(const Json& json, Text& value) {
    value = history_.intern(json.get_ref<const std::string&>());
  }
  static void read(const Json& json, Stamp& value) {
    value = {json.at(0).get<std::uint64_t>(), json.at(1).get<std::uint64_t>()};
  }
  template <class T>
  void read(const Json& json, std::optional<T>& value) {
    read(json, value.emplace());
  }
  void read(const Json& json, std::vector<Text>& value) {
    for (const Json& item : json) read(item, value.emplace_back());
  }
  void read(const Json& json, std::map<Text, Stamp>& value) {
    for (auto item = json.begin(); item != json.end(); ++item) {
      read(item.value(), value[history_.intern(item.key())]);
    }
  }

  const Json& object_;
  History& history_;
  std::vector<Text> known_;
};

class Writer {
 public:
  template <class T>
  void required(const char* key, const T& value) {
    object_[key] = json_of(value);
  }
  template <class T>
  void optional(const char* key, const T& value, const T& usual = {}) {
    if (value != usual) required(key, value);
  }
  [[nodiscard]] std::string line() const {
    return object_.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
  }

 private:
  template <class T>
  static Json json_of(const T& value) {
    if constexpr (std::is_enum_v<T>) {
      return names_of(value)[static_cast<std::size_t>(value)];
    } else {
      return value;
    }
  }
  static Json json_of(const Stamp& stamp) { return Json::array({stamp.generation, stamp.version}); }
  template <class T>
  static Json json_of(const std::optional<T>& value) {
    return json_of(*value);
  }
  static Json json_of(const std::map<Text, Stamp>& maps) {
    Json object = Json::object();
    for (const auto& [name, stamp] : maps) object[std::string{name}] = json_of(stamp);
    return object;
  }

  Json object_;
};

Record read_record(Reader& reader) {
  Record record;
  Details details;
  fields(reader, record, details);
  if (record.t2 < record.t) throw std::invalid_argument{"t2 is before t"};
  if (record.type == Type::write && record.ok() && !details.stamp) {
    throw std::invalid_argument{"a successful write has no stamp"};
  }
  const bool is_frequent =
      record.type == Type::deliver || (record.type == Type::send && !details.to);
  if (!is_frequent) record.details = std::make_shared<Details>(std::move(details));
  return record;
}

// The checker ignores records that refer to nothing, so a mistake here would make it vacuous.
std::string first_inconsistency(const History& history) {
  std::set<Text> processes;
  std::set<std::uint64_t> messages;
  std::set<std::uint64_t> faults;
  for (const Record& record : history.records) {
    const bool repeated = (record.type == Type::start && !processes.insert(record.p).second) ||
                          (record.type == Type::send && !messages.insert(record.id).second) ||
                          (record.type == Type::fault && !faults.insert(record.id).second);
    if (repeated) return "an identifier is used twice at t = " + std::to_string(record.t);
  }
  for (const Record& record : history.records) {
    if (record.type == Type::heal && !faults.contains(record.id)) {
      return "no fault has the id " + std::to_string(record.id);
    }
    if (!record.p.empty() && !processes.contains(record.p)) {
      return "the process " + std::string{record.p} + " has no start";
    }
  }
  return {};
}

}  // namespace

Result<History> read_history(std::istream& lines) {
  History history;
  bool has_end = false;
  std::string line;
  for (std::size_t number = 1; std::getline(lines, line); ++number) {
    if (line.empty()) continue;
    try {
      const Json object = Json::parse(line);
      Reader reader{object, history};
      Text type;
      reader.required("type", type);
      if (type == "history") {
        reader.required("seed", history.header.seed);
        reader.optional("lag", history.header.lag);
      } else if (type == "end") {
        reader.required("t", history.header.end);
        has_end = true;
      } else {
        history.records.push_back(read_record(reader));
      }
      reader.reject_other_fields();
    } catch (const std::exception& error) {
      return Error{Errc::invalid_config, "line " + std::to_string(number), error.what()};
    }
  }
  const std::string problem = has_end ? first_inconsistency(history) : "has no record `end`";
  if (!problem.empty()) return Error{Errc::invalid_config, "history", problem};
  return history;
}

std::string to_json_lines(const Header& header, Records records) {
  std::ranges::stable_sort(records, {}, &Record::t);
  std::string text =
      Json{{"type", "history"}, {"seed", header.seed}, {"lag", header.lag}}.dump() + "\n";
  for (const Record* original : records) {
    Record record = *original;
    Details details = record.details ? *record.details : Details{};
    Writer writer;
    fields(writer, record, details);
    text += writer.line();
  }
  return text + Json{{"type", "end"}, {"t", header.end}}.dump() + "\n";
}

}  // namespace gossipod::sim::contract
