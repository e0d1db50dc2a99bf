// A library member that records its calls and events in the format of sim/contract/README.md.
// It uses only the API of commit a8b6a2af, so that it also links with that release.
//
//   contract_member NAME IP:PORT OPTIONS
//
// OPTIONS is a JSON object with serf, state, polls, queue_bytes, packet_bytes and options, all
// optional. The last has the transport options by name, which that release ignores.
// The main thread runs the JSON commands on stdin, and prints `done` after each. Another one reads
// events. Records are written unbuffered, so that a kill loses none.
#include <gossipod/gossipod.h>
#include <gossipod/serf.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <type_traits>
#include <vector>

namespace {

using gossipod::Duration;
using gossipod::Gossipod;
using gossipod::Result;
using gossipod::Serf;
using Json = nlohmann::json;

constexpr std::chrono::milliseconds poll_interval{100};

double now() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

Duration duration_of(double seconds) {
  return std::chrono::duration_cast<Duration>(std::chrono::duration<double>{seconds});
}

void print_line(const Json& record) {
  const std::string line = record.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
  std::fwrite(line.data(), 1, line.size(), stdout);
  std::fflush(stdout);
}

// A full pipe holds up the application, which the history shows as a stall.
void print(const Json& record) {
  const double start = now();
  print_line(record);
  if (const double end = now(); end - start > 0.1)
    print_line({{"type", "stall"}, {"t", start}, {"t2", end}});
}

void print_event(const char* type, Json fields = Json::object()) {
  fields["type"] = type;
  fields["t"] = now();
  print(fields);
}

// Must match payload() in members.py. The filler does not compress.
std::string payload(std::uint64_t id, std::size_t size) {
  std::string text = std::to_string(id) + ":";
  for (std::uint64_t value = id; text.size() < size;) {
    value = value * 6364136223846793005U + 1442695040888963407U;
    text += static_cast<char>('0' + (value >> 58U));
  }
  return text;
}

void print_delivery(const std::string& data) {
  const std::uint64_t id = std::strtoull(data.c_str(), nullptr, 10);
  print_event("deliver", {{"id", data == payload(id, data.size()) ? id : 0}});
}

// Must match map_digest() in members.py.
template <class Map>
std::string map_digest(const Map& map) {
  if (map.empty()) return "";
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const auto& [key, value] : map) {
    for (const char octet : std::string{key} + "=" + std::string{value} + "\n")
      hash = (hash ^ static_cast<std::uint8_t>(octet)) * 0x100000001b3;
  }
  return std::to_string(hash);
}

Json stamp_json(gossipod::Stamp stamp) { return {stamp.generation, stamp.version}; }

Json map_fields(const std::string& name, const std::optional<gossipod::State>& map) {
  if (!map) return {{"name", name}};
  return {{"name", name}, {"stamp", stamp_json(map->stamp())}, {"digest", map_digest(*map)}};
}

void print_change(const gossipod::StateChanged& change) {
  Json fields = map_fields(change.member, change.after);
  if (change.before) fields["before"] = stamp_json(change.before->stamp());
  print_event("state", fields);
}

void print_missed(std::uint64_t count, const std::string& sender) {
  Json fields{{"count", count}};
  if (!sender.empty()) fields["sender"] = sender;
  print_event("missed", fields);
}

const char* status_of(gossipod::MemberState state) {
  if (state == gossipod::MemberState::dead) return "dead";
  return state == gossipod::MemberState::left ? "left" : "alive";
}

const char* status_of(gossipod::serf::Status status) {
  if (status == gossipod::serf::Status::failed) return "dead";
  return status == gossipod::serf::Status::left ? "left" : "alive";
}

void record(const gossipod::Event& event) {
  using Kind = gossipod::Event::Kind;
  const auto member = [&](const char* status) {
    print_event("member", {{"name", event.member.name}, {"status", status}});
  };
  switch (event.kind) {
    case Kind::join:
      return member("alive");
    case Kind::leave:
      return member("left");
    case Kind::dead:
      return member("dead");
    case Kind::message:
      return print_delivery(event.data);
    case Kind::missed:
      return print_missed(event.missed,
                          event.from == gossipod::Endpoint{} ? "" : to_string(event.from));
    case Kind::isolated:
    case Kind::reconnected:
      return print_event(to_string(event.kind));
    case Kind::state_changed:
      return print_change(event.state);
    default:
      return;
  }
}

void record(const gossipod::serf::Event& event) {
  using Kind = gossipod::serf::Event::Kind;
  const auto members = [&](const char* status) {
    for (const auto& member : event.members)
      print_event("member", {{"name", member.name}, {"status", status}});
  };
  switch (event.kind) {
    case Kind::member_join:
      return members("alive");
    case Kind::member_leave:
      return members("left");
    case Kind::member_failed:
      return members("dead");
    case Kind::member_reap:
      return members("gone");
    case Kind::user:
    case Kind::query:
      return print_delivery(event.payload);
    case Kind::missed:
      return print_missed(event.missed, event.from);
    case Kind::state_changed:
      return print_change(event.state);
    default:
      return;
  }
}

// serf::Event has no kinds for these.
struct IsolationRecorder final : gossipod::EventHandler {
  void on_isolated() override { print_event("isolated"); }
  void on_reconnected() override { print_event("reconnected"); }
};

template <class Node>
class Application {
 public:
  // A slow application also polls, because its events are not a current view.
  Application(Node& node, bool slow) : node_{node}, polls_{slow} {}

  void run() {
    std::thread reader{[this] { read_events(); }};
    print_event("ready");
    for (std::string line; std::getline(std::cin, line);) {
      const Json command = Json::parse(line);
      if (command.at("do") == "stop") break;
      execute(command);
      print_event("done");
    }
    node_.stop();
    reader.join();
  }

 private:
  void execute(const Json& command) {
    const std::string name = command.at("do");
    const Duration timeout = duration_of(command.value("timeout", 0.0));
    if (name == "send") {
      send_all(command);
    } else if (name == "write") {
      write(command.at("changes"));
    } else if (name == "read") {
      wants_events_ = command.at("on").get<bool>();
    } else if (name == "join") {
      const std::vector<std::string> seeds = command.at("seeds");
      call({{"type", "join"}},
           [&](Json&) { return node_.join(seeds, gossipod::JoinOptions{.longest = timeout}); });
    } else if (name == "leave") {
      call({{"type", "leave"}, {"timeout", command.at("timeout")}}, [&](Json& entry) {
        auto left = node_.leave(timeout);
        if (!left) entry["reason"] = left.error().detail;
        return left;
      });
      poll(true);  // the process may stop before the next one
    } else if (name == "sync_state") {
      call({{"type", name}, {"maps", Json::object()}}, [&](Json& entry) {
        auto synced = node_.sync_state(timeout);
        for (const auto& [owner, map] : node_.states())
          entry["maps"][owner] = stamp_json(map.stamp());
        return synced;
      });
    }
  }

  // Prints the call before it begins, and again with its result.
  template <class Function>
  bool call(Json entry, const Function& function) {
    entry["t"] = now();
    entry["result"] = "unknown";
    print(entry);
    entry["t"] = now();
    const auto result = function(entry);
    entry["t2"] = now();
    entry["result"] = result ? "ok" : to_string(result.error().code);
    print(entry);
    return result.has_value();
  }

  void send_all(const Json& command) {
    Json entry = command.at("message");
    const std::uint64_t first = entry.at("id");
    const Duration gap = duration_of(command.at("gap"));
    for (std::uint64_t id = first; id < first + command.at("count").get<std::uint64_t>(); ++id) {
      entry["id"] = id;
      const std::string data = payload(id, entry.at("bytes"));
      call(entry, [&](const Json&) { return send(entry, data); });
      std::this_thread::sleep_for(gap);
    }
  }

  Result<void> send(const Json& entry, const std::string& data) {
    const bool waits = entry.contains("wait");
    const Duration wait = duration_of(entry.value("wait", 0.0));
    if constexpr (std::is_same_v<Node, Gossipod>) {
      return waits ? node_.broadcast_within(data, wait) : node_.broadcast(data);
    } else {
      if (entry.at("kind") == "event")
        return waits ? node_.event_within("deploy", data, false, wait)
                     : node_.event("deploy", data);
      const auto query = node_.query("load", data,
                                     {.nodes = entry.value("to", std::vector<std::string>{}),
                                      .timeout = duration_of(entry.at("timeout"))});
      if (!query) return query.error();
      return {};
    }
  }

  // `changes` maps keys to values, or to null to erase them.
  void write(const Json& changes) {
    gossipod::StateBatch batch;
    auto expected = map_;
    std::size_t change = 0;
    for (const auto& item : changes.items()) {
      change += item.key().size();
      if (item.value().is_null()) {
        batch.erase(item.key());
        expected.erase(item.key());
      } else {
        const std::string& value = expected[item.key()] = item.value().get<std::string>();
        batch.set(item.key(), value);
        change += value.size();
      }
    }
    std::size_t bytes = 0;
    for (const auto& [key, value] : expected) bytes += key.size() + value.size();
    const Json planned{
        {"type", "write"}, {"digest", map_digest(expected)}, {"bytes", bytes}, {"change", change}};
    const bool written = call(planned, [&](Json& entry) {
      auto stamp = node_.update_state(batch);
      if (stamp) entry["stamp"] = stamp_json(*stamp);
      return stamp;
    });
    if (written) map_ = expected;
  }

  void read_events() {
    bool reading = true;
    while (node_.is_running()) {
      if (reading != wants_events_) {
        reading = !reading;
        const double start = now();
        while (reading && read_event(Duration{})) poll();
        print({{"type", reading ? "resume_reading" : "stop_reading"}, {"t", start}, {"t2", now()}});
      }
      if (reading) {
        read_event(poll_interval);
      } else {
        std::this_thread::sleep_for(poll_interval);
      }
      poll();
    }
  }

  bool read_event(Duration timeout) {
    const auto event = node_.next_event(timeout);
    if (event) record(*event);
    return event.has_value();
  }

  void poll(bool at_once = false) {
    const std::scoped_lock lock{poll_mutex_};
    if (!polls_ || (!at_once && std::chrono::steady_clock::now() < next_poll_)) return;
    next_poll_ = std::chrono::steady_clock::now() + poll_interval;
    std::map<std::string, std::string> listed;
    const auto members = node_.members();
    if constexpr (std::is_same_v<Node, Gossipod>) {
      for (const auto& member : members.everyone())
        listed[std::string{member.name()}] = status_of(member.state());
    } else {
      for (const auto& member : members) listed[member.name] = status_of(member.status);
    }
    const gossipod::States held = node_.states();
    if (!node_.is_running()) return;  // a stopped node returns empty values

    for (const auto& [name, status] : listed_) listed.try_emplace(name, "gone");
    for (const auto& [name, status] : listed) {
      if (listed_[name] != status) print_event("lists", {{"name", name}, {"status", status}});
    }
    for (const auto& [name, map] : held) {
      const auto before = held_.find(name);
      if (before == held_.end() || before->second.stamp() != map.stamp())
        print_event("holds", map_fields(name, map));
    }
    for (const auto& [name, map] : held_) {
      if (!held.contains(name)) print_event("holds", {{"name", name}});
    }
    listed_ = listed;
    held_ = held;
  }

  Node& node_;
  const bool polls_;
  std::atomic<bool> wants_events_ = true;
  std::map<std::string, std::string> map_;  // main thread: the expected local map
  std::mutex poll_mutex_;                   // protects the previous poll:
  std::map<std::string, std::string> listed_;
  gossipod::States held_;
  std::chrono::steady_clock::time_point next_poll_;
};

template <class Node>
int run(Result<Node> node, bool slow) {
  if (!node) return gossipod::report(node.error());
  Application<Node>{*node, slow}.run();
  return 0;
}

template <class Builder>
void set_transport(Builder& builder, const Json& options) {
  if constexpr (requires { builder.with_accept_transports(""); }) {
    using Transport = decltype(builder.build()->packet_transport);
    const std::string transport = options.value("packet_transport", "udp");
    if (transport == "tcp") builder.with_packet_transport(Transport::tcp);
    if (transport == "tls") builder.with_packet_transport(Transport::tls);
    builder.with_accept_transports(options.value("accept_transports", ""))
        .with_tls_ca_file(options.value("tls_ca_file", ""))
        .with_tls_cert_file(options.value("tls_cert_file", ""))
        .with_tls_key_file(options.value("tls_key_file", ""))
        .with_tls_server_name(options.value("tls_server_name", ""));
  }
}

int run(const std::vector<std::string>& arguments) {
  const Json options = Json::parse(arguments.at(2));
  gossipod::ConfigBuilder builder;
  builder.with_name(arguments.at(0))
      .with_bind(arguments.at(1))
      .with_state(options.value("state", false));
  if (options.contains("queue_bytes")) builder.with_event_queue_bytes(options.at("queue_bytes"));
  if (options.contains("packet_bytes")) builder.with_packet_bytes(options.at("packet_bytes"));
  set_transport(builder, options.value("options", Json::object()));
  const auto config = builder.build();
  if (!config) return gossipod::report(config.error());

  const bool slow = options.value("polls", false);
  if (!options.value("serf", false)) return run(Gossipod::start(*config), slow);
  gossipod::Parts parts;
  parts.handler = std::make_shared<IsolationRecorder>();
  return run(Serf::start(*config, {}, nullptr, parts), slow);
}

}  // namespace

int main(int argc, char** argv) {
  try {
    return run({argv + 1, argv + argc});
  } catch (const std::exception& error) {
    std::fprintf(stderr, "%s\nusage: contract_member NAME IP:PORT OPTIONS\n", error.what());
    return 2;
  }
}
