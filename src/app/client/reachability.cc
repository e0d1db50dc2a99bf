// `gossipod reachability`: compares the members that acknowledge a query with the live members.

#include <chrono>
#include <format>
#include <set>

#include "app/client/invocation.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

using NameSet = std::set<std::string>;

constexpr std::string_view troubleshooting = R"(
Troubleshooting tips:
* Can every member reach every other member's advertised address?
* Does each advertised address route to the member's bind address?
* Is there NAT between members?
* Do firewalls allow TCP on the gossip port, and UDP if the members use it?
* Is a switch or router dropping packets?)";

// Returns one line for each name that is in `these` but not in `those`.
std::string difference_lines(const NameSet& these, const NameSet& those) {
  std::string lines;
  for (const std::string& name : these) {
    if (!those.contains(name)) lines += std::format("\t{}\n", escaped(name));
  }
  return lines;
}

bool report_differences(const NameSet& live, const NameSet& acked) {
  if (live == acked) {
    print_line("Successfully contacted all live nodes");
    return false;
  }
  if (const std::string extra = difference_lines(acked, live); !extra.empty()) {
    print_line("Received more acks than live nodes! Acks from non-live nodes:\n" + extra +
               "These nodes may have been marked as failed incorrectly (false positives).");
  }
  if (const std::string missing = difference_lines(live, acked); !missing.empty()) {
    print_line("Received less acks than live nodes! Missing acks from:\n" + missing +
               "There may be packet loss to or from these nodes.");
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
    const rpc::QueryRecord& reply = *next;
    if (reply.type == "done") break;
    if (reply.type != "ack") continue;
    last = elapsed();
    if (verbose) print_line(std::format("\tAck from '{}'", escaped(reply.from)));
    if (!acked.insert(reply.from).second) {
      print_line(std::format("Duplicate response from '{}'", escaped(reply.from)));
      duplicates = true;
    }
  }
  if (verbose) {
    print_line(
        std::format("Query time: {:.2f} sec, time to last response: {:.2f} sec", elapsed(), last));
  }
  if (duplicates) print_line("Member names must be unique.");
  return report_differences(live, acked) || duplicates ? 1 : 0;
}

}  // namespace

int run_reachability(Invocation& invocation) {
  bool verbose = false;
  invocation.flags().add("verbose", "Show each acknowledgement and the timing", verbose);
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
      std::format("Total members: {}, live members: {}", known->members.size(), live.size()));

  const auto sent = client->call(rpc::QueryRequest{.acks = true, .name = "_serf_ping"});
  if (!sent) return fail("Error sending query", sent.error());
  print_line("Starting reachability test...");
  return await_acks(*client, live, verbose);
}

}  // namespace gossipod::app::client
