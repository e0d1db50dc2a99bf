#include "app/agent/diagnostics/reach_tester.h"

#include <gossipod/async.h>

#include <algorithm>
#include <format>
#include <stop_token>
#include <utility>

#include "app/agent/catalog/limits.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {

std::chrono::seconds ReachTester::retry_after() const {
  return std::chrono::ceil<std::chrono::seconds>(next_test_ - std::chrono::steady_clock::now());
}

std::vector<std::string> ReachTester::default_names() const {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name, std::size_t most = client_limits::reach_members) {
    if (names.size() < most && std::ranges::count(names, name) == 0 &&
        context_.directory.find(name))
      names.push_back(name);
  };
  const WallTime recent = std::chrono::system_clock::now() - std::chrono::minutes{10};
  // Use at most half of the slots, so that healthy members remain to run the test.
  for (const MemberState state : {MemberState::suspect, MemberState::dead}) {
    for (const auto& [name, member] : context_.directory.members()) {
      if (member.state == state && (member.is_live() || member.since > recent))
        add(name, client_limits::reach_members / 2);
    }
  }
  const std::vector<std::string> failing = names;
  add(context_.config.name);
  for (const std::string& name : failing) {
    const MemberRecord& member = *context_.directory.find(name);
    const std::string& accuser = member.accuser.empty() ? member.by : member.accuser;
    const MemberRecord* known = context_.directory.find(accuser);
    if (known != nullptr && known->state != MemberState::left) add(accuser);
  }
  for (const auto& [name, member] : context_.directory.members()) {
    if (member.is_live()) add(name);
  }
  return names;
}

void ReachTester::test(std::vector<std::string> names, Listener listener) {
  if (names.size() > client_limits::reach_members) {
    return listener.on_done(
        Error{Errc::too_large, "members",
              std::format("at most {} members can be tested", client_limits::reach_members)});
  }
  if (names.empty()) names = default_names();
  ReachTable table;
  for (const std::string& name : names) {
    const MemberRecord* member = context_.directory.find(name);
    if (member == nullptr) return listener.on_done(unknown_member(name));
    if (std::ranges::count(table.members, name, &ReachTable::Entry::name) > 0) continue;
    const serf::Tags tags = member->tags();
    table.members.push_back({name, tags, member->is_live() && tags.contains(version_tag)});
  }
  if (const auto left = retry_after().count(); left > 0) {
    return listener.on_done(Error{Errc::busy, "",
                                  std::format("only one test is allowed every {} s; retry in {} s",
                                              client_limits::reach_interval.count(), left)});
  }
  next_test_ = std::chrono::steady_clock::now() + client_limits::reach_interval;
  ask(std::make_shared<Test>(Test{std::move(table), std::move(listener)}));
}

void ReachTester::ask(const std::shared_ptr<Test>& test) {
  // Responses are relayed because the link to this agent may be the broken one.
  const serf::QueryOptions options{.nodes = test->table.names(),
                                   .tags = {{std::string{version_tag}, ".+"}},
                                   .relay_factor = 2,
                                   .timeout = std::chrono::seconds{3}};
  const auto asked = [this, test](const Result<Serf::Query>& query) {
    if (query) {
      test->listener.on_start(test->table);
      return collect(test, *query);
    }
    if (query.error().code != Errc::too_large || test->table.members.size() < 2)
      return test->listener.on_done(query.error());
    test->table.shorten();
    ask(test);
  };
  SerfAsync::query(context_.node, reach_query, "", options, {},
                   on_io<Serf::Query>(context_.io, asked));
}

void ReachTester::collect(const std::shared_ptr<Test>& test, const Serf::Query& query) {
  using Next = std::optional<serf::Reply>;
  if (test->table.complete()) return test->listener.on_done(test->table);
  const auto take = [this, test, query](const Result<Next>& next) {
    const Next reply = next.value_or(std::nullopt);
    if (!reply) return test->listener.on_done(test->table);
    auto& members = test->table.members;
    const auto member = std::ranges::find(members, reply->from, &ReachTable::Entry::name);
    const auto row = decode_row(reply->payload, members.size());
    if (row && member != members.end()) {
      member->row = *row;
      test->listener.on_row(*member);
    }
    collect(test, query);
  };
  SerfAsync::next_reply(query, {}, on_io<Next>(context_.io, take));
}

void ReachTester::on_query(const serf::Event& query) {
  const Time now = std::chrono::steady_clock::now();
  if (now < next_answer_ || query.nodes.empty() ||
      query.nodes.size() > client_limits::reach_members)
    return;
  // Allow a second of slack: the next query may arrive with less delay than this one.
  next_answer_ = now + client_limits::reach_interval - std::chrono::seconds{1};
  if (query.from != context_.config.name) next_test_ = now + client_limits::reach_interval;

  struct Pings {
    explicit Pings(asio::io_context& io) : timer{io} {}
    ReachRow row;
    std::size_t waiting = 1;
    asio::steady_timer timer;
  };
  const auto pings = std::make_shared<Pings>(context_.io);
  const auto finish_one = [this, pings, id = query.query] {
    if (--pings->waiting > 0) return;
    SerfAsync::respond(context_.node, id, encode_row(pings->row), {}, [](const auto&) {});
  };
  std::stop_source cancel;
  pings->row.assign(query.nodes.size(), not_tried);
  for (std::size_t at = 0; at < query.nodes.size(); ++at) {
    const MemberRecord* member = context_.directory.find(query.nodes[at]);
    if (member == nullptr || member->name == context_.config.name) continue;
    ++pings->waiting;
    Async::ping_at(context_.node.node(), member->name, member->endpoint, cancel.get_token(),
                   on_io<Duration>(context_.io, [=](const Result<Duration>& time) {
                     pings->row[at] = time ? reach_cell(*time) : not_reached;
                     finish_one();
                   }));
  }
  call_after(pings->timer, std::chrono::milliseconds{500},
             [cancel]() mutable { cancel.request_stop(); });
  finish_one();
}

}  // namespace gossipod::app::agent
