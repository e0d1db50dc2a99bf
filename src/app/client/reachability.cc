// `gossipod reachability`: who acks a query, compared with who is believed to live.
#include <fmt/format.h>

#include <chrono>
#include <set>

#include "app/client/invocation.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

using NameSet = std::set<std::string>;

constexpr std::string_view troubleshooting = R"(
Troubleshooting tips:
* Can every member reach the address that each other one advertises?
* Does each advertised address lead to the one that is bound?
* Is there NAT between members?
* Do firewalls let the port through, for both UDP and TCP?
* Does a switch or a router drop packets?)";

// A line for each of `these` that is none of `those`.
std::string lines_of_others(const NameSet& these, const NameSet& those) {
  std::string lines;
  for (const std::string& name : these) {
    if (!those.contains(name)) lines += fmt::format("\t{}\n", escaped(name));
  }
  return lines;
}

bool report_differences(const NameSet& live, const NameSet& acked) {
  if (live == acked) {
    print_line("Successfully contacted all live nodes");
    return false;
  }
  if (const std::string extra = lines_of_others(acked, live); !extra.empty()) {
    print_line("Received more acks than live nodes! Acks from non-live nodes:\n" + extra +
               "These may have been taken for failed by mistake.");
  }
  if (const std::string missing = lines_of_others(live, acked); !missing.empty()) {
    print_line("Received less acks than live nodes! Missing acks from:\n" + missing +
               "Packets to or from these may get lost.");
  }
  print_line(troubleshooting);
  return true;
}

int await_acks(Client& client, const NameSet& live, bool verbose) {
  const auto elapsed = [start = std::chrono::steady_clock::now()] {
    return std::chrono::duration<double>{std::chrono::steady_clock::now() - start}.count();
  };
  double last = 0;
  NameSet acked;
  bool duplicates = false;
  while (true) {
    const auto next = client.next_reply();
    if (!next && next.error().code == Errc::cancelled) return fail("Test interrupted");
    if (!next) return fail("Error receiving replies", next.error());
    if (!*next) break;
    const rpc::QueryRecord& reply = **next;
    if (reply.type != "ack") continue;
    last = elapsed();
    if (verbose) print_line(fmt::format("\tAck from '{}'", escaped(reply.from)));
    if (!acked.insert(reply.from).second) {
      print_line(fmt::format("Duplicate response from '{}'", escaped(reply.from)));
      duplicates = true;
    }
  }
  if (verbose) {
    print_line(
        fmt::format("Query time: {:.2f} sec, time to last response: {:.2f} sec", elapsed(), last));
  }
  if (duplicates) print_line("Each member needs a name of its own.");
  return report_differences(live, acked) || duplicates ? 1 : 0;
}

}  // namespace

int run_reachability(Invocation& invocation) {
  bool verbose = false;
  invocation.flags().add("verbose", "Show each ack, and the times", verbose);
  if (const auto code = invocation.parse()) return *code;
  auto client = invocation.connect();
  if (!client) return 1;
  client->catch_interrupt();

  const auto known = client->call(rpc::MembersRequest{});
  if (!known) return fail("Error getting members", known.error());
  NameSet live;
  for (const rpc::MemberRecord& member : known->members) {
    if (member.status == "alive") live.insert(member.name);
  }
  print_line(
      fmt::format("Total members: {}, live members: {}", known->members.size(), live.size()));

  const auto sent = client->call(rpc::QueryRequest{.acks = true, .name = "_serf_ping"});
  if (!sent) return fail("Error sending query", sent.error());
  print_line("Starting reachability test...");
  return await_acks(*client, live, verbose);
}

}  // namespace gossipod::app::client
