// Queries: filters, responses and relays.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include "lone_machine.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfQueries : public VirtualFleet {
 protected:
  // The sorted replies: "n1" for an ack, "n1=payload" for a response.
  static Texts replies(Result<Serf::Query> query) {
    Texts all;
    while (const auto reply = query->next())
      all.push_back(reply->from + (reply->ack ? "" : "=" + reply->payload));
    std::ranges::sort(all);
    return all;
  }
  QueryId asked(int i) { return n(i).next_event(1s).value().query; }
  Query from_n2(LamportTime ltime, std::uint32_t id) {
    return {.ltime = ltime,
            .id = id,
            .address = n2.address(),
            .port = n2.port,
            .source = "n2",
            .flags = 1,
            .timeout_ns = 1'000'000'000,
            .name = "q"};
  }
  const Endpoint n2 = LoneMachine::at(2);
};

TEST_F(SerfQueries, AreAcknowledgedAndAnsweredOnce) {
  start_cluster(2);
  const TimePoint begun = loop->now();
  const auto query = n(1).query("load", "now", {.acks = true});
  const Event event = n(2).next_event(1s).value();
  EXPECT_EQ(text_of(event) + " " + event.from, "query load now n1");
  EXPECT_TRUE(n(2).respond(event.query, "0.5"));
  EXPECT_EQ(n(2).respond(event.query, "0.6").error().detail, "response already sent");
  const QueryId unanswered = asked(1);
  EXPECT_EQ(replies(query), (Texts{"n1", "n2", "n2=0.5"}));
  EXPECT_EQ(loop->now() - begun, 3200ms);
  EXPECT_EQ(replies(n(1).query("load", "")), Texts{});
  EXPECT_EQ(n(1).respond(unanswered, "").error().detail, "response is past the deadline");
}

TEST_F(SerfQueries, RepliesSurvivePacketLoss) {
  start_cluster(4);
  loop->set_conditions({.loss_per_thousand = 100});
  for (int round = 0; round < 30; ++round) {
    const auto query = n(1).query("q", "", {.nodes = {"n2", "n3", "n4"}, .acks = true});
    for (const int i : {2, 3, 4}) EXPECT_TRUE(n(i).respond(asked(i), "a"));
    ASSERT_EQ(replies(query), (Texts{"n2", "n2=a", "n3", "n3=a", "n4", "n4=a"})) << round;
  }
}

TEST_F(SerfQueries, AReplyIsRepeatedOnlyIfItsSourceSendsReceipts) {
  for (const std::uint32_t flags : {1U, 5U}) {
    LoneMachine lone;
    lone.mark_alive("n2", 2);
    Query query = from_n2(1, 1);
    query.flags = flags;
    lone.receive(query);
    std::size_t copies = 0;
    for (int step = 0; step < 50; ++step, lone.pass(100ms))
      copies += lone.sent(QueryResponse::type).size();
    EXPECT_EQ(copies, flags == 1 ? 1U : 4U);  // after 0, 0.1, 0.3 and 0.7 of its 1 s
  }
}

TEST_F(SerfQueries, FiltersSelectTheRecipients) {
  start_cluster(3);
  EXPECT_TRUE(n(2).set_tags({{"role", "webserver"}, {"dc", "east"}}) &&
              n(3).set_tags({{"role", "web"}}));
  const auto who = [&](const Texts& names, const Tags& tags) {
    return replies(n(1).query("q", "", {names, tags, true}));
  };
  EXPECT_EQ(who({"n1", "n3"}, {}), (Texts{"n1", "n3"}));
  EXPECT_EQ(who({}, {{"role", "eb"}}), (Texts{"n2", "n3"}));
  EXPECT_EQ(who({}, {{"role", "(?i)^WEB"}, {"dc", "^$"}}), Texts{"n3"});
  EXPECT_EQ(who({"n1", "n2"}, {{"role", "web"}}), Texts{"n2"});
  EXPECT_EQ(who({}, {{"role", "("}}), Texts{});
}

TEST_F(SerfQueries, RelaysBypassABrokenLink) {
  disable_fallback();
  start_cluster(4);
  loop->cut_datagrams(n2, seen(1, 1).endpoint);
  const auto query = n(1).query("q", "", {.nodes = {"n2"}, .acks = true, .relay_factor = 5});
  EXPECT_TRUE(n(2).respond(asked(2), "a"));
  EXPECT_EQ(replies(query), (Texts{"n2", "n2=a"}));
  EXPECT_EQ(n(1).stats().query_duplicate_acks, 1U);
  EXPECT_EQ(n(1).stats().query_duplicate_responses, 1U);
}

TEST_F(SerfQueries, ResponsesAreRelayedUpToTheirSizeLimit) {
  options.query_response_size_limit = 4'000;
  start_cluster(3);
  loop->cut(n2, seen(1, 1).endpoint);
  for (std::size_t size = 1'250; size < 1'500; size += 10) {
    const std::string payload(size, 'x');
    const auto query = n(1).query("q", "", {.nodes = {"n2"}, .relay_factor = 1});
    EXPECT_TRUE(n(2).respond(asked(2), payload));
    EXPECT_TRUE(replies(query) == Texts{"n2=" + payload}) << size;
  }
}

TEST_F(SerfQueries, RelaysAreDifferentLiveMembers) {
  LoneMachine lone;
  for (std::uint8_t i = 2; i <= 7; ++i) lone.mark_alive(name(i), i);
  lone.mark_dead("n7", "n2");
  std::set<Endpoint> ever;
  for (std::uint32_t id = 0; id < 20; ++id) {
    Query query = from_n2(1, id);
    query.relay_factor = 2;
    lone.receive(query);
    const auto relays = lone.sent(Relay::type);
    ASSERT_EQ(relays.size(), 2U);
    EXPECT_NE(relays[0], relays[1]);
    ever.insert(relays.begin(), relays.end());
  }
  EXPECT_EQ(ever.size(), 4U);
}

TEST_F(SerfQueries, LargeResponsesUseTcp) {
  start_cluster(2);
  const std::string large(limits::serf_response_bytes_max, 'x');
  const auto query = n(1).query("q", "");
  const QueryId id = asked(2);
  EXPECT_EQ(n(2).respond(id, large + "x").error().code, Errc::too_large);
  EXPECT_TRUE(n(2).respond(id, large));
  EXPECT_TRUE(replies(query) == Texts{"n2=" + large});
}

TEST_F(SerfQueries, TheSourceLearnsWhoseResponsesWereLost) {
  start_cluster(5);
  loop->cut_streams(seen(2, 2).endpoint, seen(1, 1).endpoint);
  const std::string oversized(limits::serf_response_bytes_max + 1, 'x');
  const std::string large(3000, 'x');
  const auto query = n(1).query("q", "");
  EXPECT_FALSE(n(1).respond(asked(1), oversized));
  EXPECT_TRUE(n(2).respond(asked(2), large));
  EXPECT_TRUE(n(3).respond(asked(3), large));
  EXPECT_FALSE(n(4).respond(asked(4), oversized));
  const QueryId id = asked(5);
  EXPECT_FALSE(n(5).respond(id, oversized));
  EXPECT_TRUE(n(5).respond(id, "short"));
  EXPECT_EQ(query->lost(), Texts{});
  EXPECT_EQ(replies(query), (Texts{"n3=" + large, "n5=short"}));
  EXPECT_EQ(query->lost(), (Texts{"n1", "n2", "n4"}));
}

TEST_F(SerfQueries, ALostResponseIsReportedIfOnlyRelaysReachTheSource) {
  start_cluster(3);
  const auto query = n(1).query("q", "", {.relay_factor = 1});
  const QueryId id = asked(3);
  loop->cut_both_ways(seen(3, 3).endpoint, seen(1, 1).endpoint);
  EXPECT_TRUE(n(3).respond(id, std::string(3000, 'x')));
  EXPECT_EQ(replies(query), Texts{});
  EXPECT_EQ(query->lost(), Texts{"n3"});
}

TEST_F(SerfQueries, AMemberThatGoesBetweenItsAckAndAResponseIsReported) {
  start_cluster(5);
  const auto query = n(1).query("q", "", {.acks = true, .timeout = 5min});
  EXPECT_TRUE(n(2).respond(asked(2), "done"));
  pass(1s);
  ASSERT_TRUE(n(3).leave(5s));
  for (const int member : {2, 3, 4}) nodes.erase(member);
  pass(1min);
  start(4);
  join(4);
  EXPECT_EQ(replies(query).size(), 6U);
  EXPECT_EQ(query->lost(), (Texts{"n3", "n4"}));
}

TEST_F(SerfQueries, InvalidQueriesAreRejected) {
  const std::string large(1100, 'x');
  EXPECT_EQ(start(1).query("q", large).error().detail, "query exceeds limit of 1024 bytes");
  EXPECT_FALSE(n(1).query("_serf_use-key", "") || n(1).query("_serf_ping", "x"));
  options.query_size_limit = 4096;
  EXPECT_TRUE(start(1).query("q", large));
  EXPECT_EQ(n(1).query("q", large + large).error().code, Errc::too_large);  // exceeds a packet
  options.query_size_limit = 8000;
  config.with_packet_bytes(8000);
  EXPECT_EQ(start(1).query("q", "", {.nodes = Texts(4, large)}).error().code, Errc::too_large);
  options.protocol = 3;
  EXPECT_EQ(start(1).query("q", "").error().detail, "Feature not supported");
}

TEST_F(SerfQueries, InternalQueriesAreHiddenFromTheApplication) {
  start_cluster(2);
  EXPECT_EQ(replies(n(1).query("_serf_ping", "", {.acks = true})), (Texts{"n1", "n2"}));
  EXPECT_EQ(events_of(2), Texts{});
  LoneMachine lone;
  Query query = from_n2(1, 0);
  query.flags = 0;
  const auto answers = [&](const char* internal, const char* payload) {
    ++query.id;
    query.name = internal;
    query.payload = payload_of(payload);
    lone.receive(query);
    return lone.sent(QueryResponse::type).size();
  };
  EXPECT_EQ(answers("_serf_conflict", "n1") + answers("_serf_other", ""), 0U);
  for (const char* empty :
       {"_serf_conflict", "_serf_install-key", "_serf_use-key", "_serf_remove-key"}) {
    EXPECT_EQ(answers(empty, ""), 1U);
  }
  EXPECT_TRUE(lone.machine.keys().take_orders().empty());
}

TEST_F(SerfQueries, AreDeduplicatedAndForwardedUnlessNoBroadcastIsSet) {
  LoneMachine lone;
  EXPECT_TRUE(lone.receive(from_n2(1000, 1)) && lone.receive(from_n2(1000, 2)));
  EXPECT_FALSE(lone.receive(from_n2(1000, 1)) || lone.receive(from_n2(1, 3)));
  Query query = from_n2(1000, 4);
  query.flags = 3;
  EXPECT_FALSE(lone.receive(query));
  EXPECT_EQ(lone.sent(QueryResponse::type).size(), 3U);
  query = from_n2(1000, 5);
  query.filters.emplace(1);
  EXPECT_TRUE(lone.receive(query));
  EXPECT_TRUE(lone.sent(QueryResponse::type).empty());
}

TEST_F(SerfQueries, LongQueryIsNotEvictedByExpiredOnes) {
  LoneMachine lone;
  EXPECT_TRUE(lone.machine.query("q", "", {.timeout = 1h}, [](const auto&) {}));
  for (LamportTime ltime = 2; ltime < 5000; ++ltime, lone.pass(100ms))
    lone.receive(from_n2(ltime, 1));
  EXPECT_TRUE(lone.machine.respond(1, ""));
}

TEST_F(SerfQueries, RepliesToNonMembersAreRateLimited) {
  LoneMachine lone;
  const auto relay = [&](const auto& inner) {
    lone.receive(Relay{{n2.address(), n2.port}, "n2", as_bytes(encode(inner))});
  };
  relay(UserEvent{1, "e"});
  EXPECT_TRUE(lone.sent(UserEvent::type).empty());
  for (std::uint32_t id = 0; id < 200; ++id) {
    lone.receive(from_n2(1, id));
    relay(QueryResponse{});
  }
  EXPECT_EQ(lone.sent(QueryResponse::type).size(), 32U);
}

}  // namespace
}  // namespace gossipod::serf::test
