// A member for state_test.py. It reads commands from stdin and answers each with one JSON line.
//
//   state_member NAME IP:PORT plain|serf on|off [KEY]
#include <gossipod/gossipod.h>
#include <gossipod/serf.h>

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <iostream>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace {

using gossipod::Gossipod;
using gossipod::Result;

constexpr std::chrono::seconds call_timeout{20};

// The tests use only text that needs no escaping in JSON.
std::string json_text(std::string_view text) { return '"' + std::string{text} + '"'; }

void print_line(std::string_view kind, const std::string& fields) {
  std::printf("{\"kind\":%s,%s}\n", json_text(kind).c_str(), fields.c_str());
  std::fflush(stdout);
}

template <class T>
void print_result(std::string_view kind, const Result<T>& result) {
  print_line(kind, "\"error\":" + (result ? "null" : json_text(to_string(result.error().code))));
}

void print_states(const gossipod::States& states) {
  std::string maps;
  for (const auto& [member, state] : states) {
    std::string entries;
    for (const auto [key, value] : state) {
      entries += (entries.empty() ? "" : ",") + json_text(key) + ":" + json_text(value);
    }
    maps += (maps.empty() ? "" : ",") + json_text(member) + ":{" + entries + "}";
  }
  print_line("states", "\"maps\":{" + maps + "}");
}

void print_stats(const Gossipod& node) {
  print_line("stats", "\"members\":" + std::to_string(node.members().size()) +
                          ",\"probes\":" + std::to_string(node.stats()[gossipod::Counter::probes]));
}

struct MessagePrinter final : gossipod::EventHandler {
  void on_message(const gossipod::Endpoint& /*from*/, std::string_view data) override {
    print_line("message", "\"size\":" + std::to_string(data.size()));
  }
};

template <class Member>
int serve_commands(Member& member, Gossipod& node) {
  print_line("ready", "\"addr\":" + json_text(to_string(node.local_endpoint())));
  for (std::string line; std::getline(std::cin, line);) {
    std::string command, argument, value;
    std::istringstream{line} >> command >> argument >> value;
    if (command == "join") {
      print_result("joined", member.join(argument, call_timeout));
    } else if (command == "set") {
      print_result("done", member.set_state(argument, value));
    } else if (command == "erase") {
      print_result("done", member.erase_state(argument));
    } else if (command == "sync") {
      print_result("done", member.sync_state(call_timeout));
    } else if (command == "ping") {
      print_result("done", node.ping(argument));
    } else if (command == "states") {
      print_states(member.states());
    } else if (command == "stats") {
      print_stats(node);
    } else {
      print_line("error", R"("error":"unknown command")");
    }
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  if (arguments.size() < 4) {
    std::fputs("usage: state_member NAME IP:PORT plain|serf on|off [KEY]\n", stderr);
    return 2;
  }
  const std::size_t colon = arguments[1].find(':');
  gossipod::ConfigBuilder builder;
  builder.with_name(arguments[0])
      .with_addr(arguments[1].substr(0, colon))
      .with_port(static_cast<std::uint16_t>(std::stoi(arguments[1].substr(colon + 1))))
      .with_network_type(gossipod::NetworkType::local)
      .with_refusals(false)  // so that a quick restart is not reported as a failure
      .with_state(arguments[3] == "on");
  if (arguments.size() > 4) builder.with_key(arguments[4]);
  const auto config = builder.build();
  if (!config) return gossipod::report(config.error());

  if (arguments[2] == "serf") {
    auto serf = gossipod::Serf::start(*config);
    return serf ? serve_commands(*serf, serf->node()) : gossipod::report(serf.error());
  }
  gossipod::Parts parts;
  parts.handler = std::make_shared<MessagePrinter>();
  auto node = Gossipod::start(*config, parts);
  return node ? serve_commands(*node, *node) : gossipod::report(node.error());
}
