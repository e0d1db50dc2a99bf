#include "app/demo/demo.h"

#include <gossipod/endpoint.h>
#include <gossipod/member.h>

#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <format>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "app/demo/demo_cluster.h"
#include "app/demo/demo_guest.h"
#include "app/node/people_lines.h"
#include "app/options/cli.h"
#include "app/os/output.h"
#include "app/text/text.h"

namespace gossipod::app {
namespace {

using namespace std::chrono_literals;
using Node = DemoCluster::Node;
namespace fs = std::filesystem;

// Far beyond what each step takes: it is there so that the demo ends.
constexpr auto stage_patience = 20s;
constexpr int members_at_first = 5;

MemberState state_from(std::string_view text) {
  for (const MemberState state : {MemberState::alive, MemberState::suspect, MemberState::dead}) {
    if (text == to_string(state)) return state;
  }
  return MemberState::left;
}

std::vector<Member> members_from(const nlohmann::json& line) {
  std::vector<Member> members;
  for (const nlohmann::json& row : line["list"]) {
    Member member;
    member.name = row.value("name", "");
    member.metadata = row.value("meta", "");
    member.incarnation = Incarnation{row.value("incarnation", 0u)};
    member.state = state_from(row.value("state", ""));
    if (const auto address = parse_host_port(row.value("addr", ""))) {
      member.endpoint =
          Endpoint::from_ip(address->host, address->port.value_or(0)).value_or(Endpoint{});
    }
    members.push_back(std::move(member));
  }
  return members;
}

bool succeeded(const Node* node) {
  const auto exit = node->process.exited();
  return exit && exit->code() == 0;
}

class Demo {
 public:
  explicit Demo(const DemoOptions& options)
      : self_{fs::read_symlink("/proc/self/exe")},
        guest_{find_guest(options.guest, self_)},
        coloured_{supports_colour(STDOUT_FILENO)} {}

  int run() {
    output_.write("Running a cluster of real processes on loopback, probing every 400 ms.\n\n");
    const bool all = start() && join() && invite() && change_metadata() && pause_and_resume() &&
                     hold_bonds() && kill_one() && one_leaves() && show_members() &&
                     everybody_leaves() && show_agents();
    if (cluster_.interrupted()) {
      output_.write("\nInterrupted; stopping all processes.\n");
      return 130;
    }
    if (!all) return 1;
    output_.write(std::format("\nAll steps completed and were verified in {:.1f} s.\n", seconds()));
    return output_.exit_code();
  }

 private:
  [[nodiscard]] double seconds() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun_).count();
  }
  void say(std::string_view text) {
    output_.write(std::format("{:5.1f} s  {}\n", seconds(), text));
  }

  // One step: what is done was said; now wait for what must follow.
  bool expect(std::string_view what, const std::function<bool()>& true_now) {
    if (cluster_.wait(true_now, stage_patience)) {
      say(std::format("  {} {}", coloured_ ? "\033[32m\u2713\033[0m" : "\u2713", what));
      return true;
    }
    if (cluster_.interrupted()) return false;
    say(std::format("  \u2717 timed out after {} s waiting until {}", stage_patience.count(),
                    what));
    for (Node& node : cluster_.nodes()) {
      output_.write(std::format("--- {}{}\n", node.name, node.process.exited() ? " (exited)" : ""));
      for (const auto& line : node.said) output_.write(line.dump() + "\n");
      output_.write(node.text + node.process.error_tail());
    }
    return false;
  }

  bool all_others_said(const Node& node, std::string_view kind) {
    return std::ranges::all_of(ours_, [&](const Node* other) {
      return other == &node || other->has_said(kind, node.name);
    });
  }
  void remove(const Node* gone, MemberState why) {
    std::erase(ours_, gone);
    in_the_end_[gone->name] = why;
  }

  Node* add(std::string name, const std::vector<std::string>& argv) {
    auto node = cluster_.start(std::move(name), argv);
    if (node) return *node;
    say(std::format("cannot start {}: {}", argv.front(), to_string(node.error())));
    return nullptr;
  }

  bool start() {
    say("five nodes start, each in its own process");
    for (int i = 1; i <= members_at_first; ++i) {
      const std::string name = std::format("node-{}", i);
      std::vector<std::string> argv{self_, "node", "--json", "--name", name};
      // The timings of a data centre, faster. The profile `local` would tell each change so few
      // times that some of five members would now and then hear of it only when all is compared.
      argv.insert(argv.end(), {"--profile", "lan", "--bind", "127.0.0.1:0"});
      argv.insert(argv.end(), {"--probing-interval", "400ms", "--ack-timeout", "150ms"});
      argv.insert(argv.end(), {"--suspicious-timeout", "2s", "--gossip-interval", "50ms"});
      argv.insert(argv.end(), {"--push-pull-interval", "4s", "--meta", "made by demo"});
      // Serf asks of all members that they name these versions.
      if (guest_ && guest_->serf) argv.insert(argv.end(), {"--delegate-protocol", "2:5:5"});
      Node* node = add(name, argv);
      if (node == nullptr) return false;
      ours_.push_back(node);
      in_the_end_[name] = MemberState::alive;
    }
    return expect("all five are listening", [this] {
      return std::all_of(ours_.begin(), ours_.end(),
                         [](const Node* node) { return node->has_said("ready"); });
    });
  }

  bool join() {
    seed_ = (*ours_.front()->last("ready"))["addr"];
    say(std::format("the others join node-1 at {}", seed_));
    for (Node* node : std::span{ours_}.subspan(1)) node->process.write_line("join " + seed_);
    return expect("every node lists all five members", [this] {
      return std::all_of(ours_.begin(), ours_.end(),
                         [this](const Node* node) { return all_others_said(*node, "join"); });
    });
  }

  bool invite() {
    if (!guest_) {
      say("no memberlist peer or serf binary found; skipping the interoperability step");
      return true;
    }
    say(guest_->serf ? "a Serf agent joins" : "a Go program built on HashiCorp memberlist joins");
    Node* guest = add("guest", guest_->command_line(seed_));
    in_the_end_["guest"] = MemberState::alive;
    return guest != nullptr &&
           expect("all five list it as a member", [&] { return all_others_said(*guest, "join"); });
  }

  bool change_metadata() {
    Node& node = *ours_[1];
    say("node-2 changes its metadata");
    node.process.write_line("meta changed at runtime");
    return expect("all others receive the update", [&] { return all_others_said(node, "update"); });
  }

  bool pause_and_resume() {
    Node& node = *ours_[3];
    say("node-4 is paused (SIGSTOP)");
    node.process.signal(SIGSTOP);
    if (!expect("all others suspect it", [&] { return all_others_said(node, "suspect"); })) {
      return false;
    }
    say("node-4 resumes (SIGCONT)");
    node.process.signal(SIGCONT);
    return expect("it refutes the suspicion", [&] { return node.has_said("refuted"); }) &&
           expect("all others mark it alive", [&] { return all_others_said(node, "alive"); });
  }

  // Members find their neighbours within their first intervals.
  bool hold_bonds() {
    auto ask_at = std::chrono::steady_clock::now();
    return expect("each node has two idle TCP connections for crash detection", [&] {
      if (const auto now = std::chrono::steady_clock::now(); now >= ask_at) {
        for (Node* node : ours_) node->process.write_line("stats");
        ask_at = now + 100ms;
      }
      return std::ranges::all_of(ours_, [](const Node* node) {
        const auto* stats = node->last("stats");
        return stats != nullptr && stats->value("bonds", 0) >= 2;
      });
    });
  }

  bool kill_one() {
    Node& node = *ours_[4];
    say("node-5 is killed (SIGKILL)");
    node.process.signal(SIGKILL);
    if (!expect("all others declare it dead", [&] { return all_others_said(node, "dead"); })) {
      return false;
    }
    remove(&node, MemberState::dead);
    return true;
  }

  bool one_leaves() {
    Node& node = *ours_[2];
    say("node-3 leaves gracefully");
    node.process.write_line("quit");
    if (!expect("all others mark it as left", [&] { return all_others_said(node, "leave"); }) ||
        !expect("its process exits", [&] { return succeeded(&node); })) {
      return false;
    }
    remove(&node, MemberState::left);
    return true;
  }

  [[nodiscard]] bool as_it_must_be(const std::vector<Member>& members) const {
    return members.size() == in_the_end_.size() &&
           std::all_of(members.begin(), members.end(), [this](const Member& member) {
             const auto known = in_the_end_.find(member.name);
             return known != in_the_end_.end() && known->second == member.state;
           });
  }

  bool show_members() {
    Node& node = *ours_.front();
    std::vector<Member> members;
    auto ask_at = std::chrono::steady_clock::now();
    const bool right = expect("node-1 has the expected member list:", [&] {
      if (const auto* answer = node.last("members")) members = members_from(*answer);
      if (as_it_must_be(members)) return true;
      if (const auto now = std::chrono::steady_clock::now(); now >= ask_at) {
        node.process.write_line("members");
        ask_at = now + 500ms;
      }
      return false;
    });
    if (!members.empty()) output_.write("\n" + members_table(members, coloured_) + "\n");
    return right;
  }

  bool everybody_leaves() {
    say("all nodes leave");
    for (Node& node : cluster_.nodes()) node.process.signal(SIGINT);
    return expect("all processes have exited", [this] {
      for (Node& node : cluster_.nodes()) {
        if (!node.process.exited()) return false;
      }
      return std::ranges::all_of(ours_, succeeded);
    });
  }

  // --- Agents. They end with the demo

  // Of the banner's "Bind addr: '127.0.0.1:7946'"; empty: it has not come yet.
  static std::string address_of(const Node& agent, const std::string& kind) {
    const std::size_t at = agent.text.find(kind + " addr: '");
    if (at == std::string::npos) return {};
    const std::size_t start = agent.text.find('\'', at) + 1;
    return agent.text.substr(start, agent.text.find('\'', start) - start);
  }

  // Runs a client's command, and waits until the agents have done something with it.
  bool ask(const Node& agent, std::vector<std::string> words, std::string_view what,
           const std::function<bool(const Node& client, const Node& agent)>& done) {
    say(std::format("gossipod {}", app::join(words, " ")));
    words.insert(words.begin() + 1, {"-rpc-addr", address_of(agent, "RPC"), "-rpc-auth="});
    words.insert(words.begin(), self_);
    const Node* client = add("client", words);
    return client != nullptr && expect(what, [&] {
             return std::ranges::all_of(agents_,
                                        [&](const Node* one) { return done(*client, *one); });
           });
  }

  bool show_agents() {
    say("three Serf-compatible agents start, each with a query handler");
    const auto has = [](const Node& node, const std::string& text) {
      return node.text.find(text) != std::string::npos;
    };
    for (const std::string name : {"web-1", "web-2", "web-3"}) {
      std::vector<std::string> argv{self_, "agent", "-node", name, "-bind=127.0.0.1:0"};
      argv.insert(argv.end(), {"-rpc-addr=127.0.0.1:0", "-event-handler=query:version=echo v42"});
      if (!agents_.empty()) argv.insert(argv.end(), {"-join", address_of(*agents_[0], "Bind")});
      Node* agent = agents_.emplace_back(add(name, argv));
      const auto runs = [&] { return has(*agent, "Log data will now stream"); };
      if (agent == nullptr || !expect(name + " is a member", runs)) return false;
    }
    return ask(*agents_[0], {"event", "-coalesce=false", "deploy", "v42"},
               "all three receive the event",
               [&](const Node&, const Node& agent) { return has(agent, "user-event: deploy"); }) &&
           ask(*agents_[2], {"query", "version"}, "all three respond with v42",
               [&](const Node& client, const Node& agent) {
                 return has(client, agent.name + "': v42");
               });
  }

  const std::string self_;
  const std::optional<Guest> guest_;
  const bool coloured_;
  const std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
  Output output_{STDOUT_FILENO};
  std::string seed_;
  DemoCluster cluster_;
  std::vector<Node*> ours_;  // that still take part
  std::vector<Node*> agents_;
  std::map<std::string, MemberState> in_the_end_;  // what must be believed of everybody
};

}  // namespace

void declare(CLI::App& app, DemoOptions& options) {
  app.add_option("--guest", options.guest,
                 "A memberlist program or serf binary to add to the cluster")
      ->check(CLI::ExistingFile.description(""))
      ->type_name("FILE");
}

int run_demo(const DemoOptions& options) {
  reserve_standard_streams();
  return Demo{options}.run();
}

}  // namespace gossipod::app
