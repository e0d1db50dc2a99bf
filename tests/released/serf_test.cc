// serf.h and the headers in serf/.
#include <gossipod/serf.h>
#include <gossipod/serf/coordinate.h>
#include <gossipod/serf/pattern.h>
#include <gossipod/serf/types.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace released;
using namespace std::chrono_literals;
using Kind = serf::Event::Kind;

struct Role {
  std::string name;
  [[nodiscard]] std::string encode() const { return name; }
  static std::optional<Role> decode(std::string_view bytes) { return Role{std::string{bytes}}; }
};

struct SerfPair : VirtualCluster {
  void SetUp() override {
    CHECK(bert.join("10.0.0.1:1", 5s)->contacted() == 1);
    loop->run_for(5s);
  }
  serf::Event next_of(Kind kind) {
    while (auto event = anna.next_event(60s)) {
      if (event->kind == kind) return *event;
    }
    ADD_FAILURE() << "no event " << to_string(kind);
    return {};
  }
  Serf anna = *Serf::start(config("anna", "10.0.0.1:1"), {}, nullptr, parts);
  Serf bert = *Serf::start(config("bert", "10.0.0.2:1"), {}, nullptr, parts);
};

TEST(SerfValues, enumerators) {
  expect_named(serf::Status::none, 0, "none");
  expect_named(serf::Status::alive, 1, "alive");
  expect_named(serf::Status::leaving, 2, "leaving");
  expect_named(serf::Status::left, 3, "left");
  expect_named(serf::Status::failed, 4, "failed");
  expect_named(Kind::member_join, 0, "member-join");
  expect_named(Kind::member_leave, 1, "member-leave");
  expect_named(Kind::member_failed, 2, "member-failed");
  expect_named(Kind::member_update, 3, "member-update");
  expect_named(Kind::member_reap, 4, "member-reap");
  expect_named(Kind::user, 5, "user");
  expect_named(Kind::query, 6, "query");
  expect_named(Kind::name_lost, 7, "name-lost");
  static_assert(serf::message_types == 10);
}

TEST(SerfValues, coordinates_and_patterns) {
  const serf::Coordinate far{.vec = {3, 4}, .error = 1, .adjustment = 0, .height = 1};
  CHECK(serf::distance(far, {.height = 0}) == 6s && far != serf::Coordinate{});
  const Result<serf::Pattern> pattern = serf::Pattern::compile("e.$");
  CHECK(pattern ? pattern->found_in("web") && !pattern->found_in("db")
                : pattern.error().code == Errc::unsupported);
}

TEST_F(SerfPair, options_and_handler) {
  struct Handler : serf::Handler {
    void on_event(const serf::Event& event) override { names += event.name; }
    std::string names;
  };
  const auto handler = std::make_shared<Handler>();
  const serf::Options options{.tags = {{"role", "db"}},
                              .protocol = 4,
                              .broadcast_timeout = 2s,
                              .leave_propagate_delay = 2s,
                              .tombstone_timeout = 1h,
                              .user_event_size_limit = 100,
                              .query_size_limit = 200,
                              .query_response_size_limit = 300,
                              .member_coalescing = {.period = 2s, .quiescent = 1s},
                              .user_coalescing = serf::Coalescing{},
                              .coordinates = false,
                              .resolve_name_conflicts = false,
                              .validate_node_names = true,
                              .snapshot_path = "",
                              .rejoin_after_leave = true,
                              .keyring_path = ""};
  static_assert(requires { Serf::start(Config{}); });
  CHECK(anna.event("past", ""));
  loop->run_for(10s);
  Serf carl = *Serf::start(config("carl", "10.0.0.3:1"), options, handler, parts);
  CHECK(carl.join("10.0.0.1:1", 5s, serf::Replay::yes));
  loop->run_for(5s);
  CHECK(handler->names == "past" && !carl.coordinate("carl"));
  CHECK(carl.local_member().versions.delegate_current == 4);
  CHECK(serf::tags_of(carl.node().local_member().metadata) == options.tags);
  CHECK(carl.event("x", std::string(100, 'x')).error().code == Errc::too_large);
  CHECK(carl.query("x", std::string(200, 'x')).error().code == Errc::too_large);
}

TEST_F(SerfPair, members) {
  const std::string seed = "10.0.0.1:1";
  CHECK(bert.join({&seed, 1}, JoinOptions{}));
  CHECK(bert.set_tags(serf::Tags{{"role", "web"}}));
  const serf::Member member = next_of(Kind::member_update).members.at(0);
  CHECK(member.name == "bert" && member.endpoint.port == 1 && member.tags.at("role") == "web");
  CHECK(serf::metadata_of<Role>(member, "role").value().name == "web");
  CHECK(anna.coordinate("bert") && *anna.rtt("bert") > 0s && anna.rtt("bert", "anna"));
  CHECK(bert.leave(60s));
  bert.stop();
  CHECK(!bert.is_running() && anna.members().at(1).status == serf::Status::left);
  CHECK(anna.force_leave("bert") && anna.force_leave("bert", true));
  next_of(Kind::member_reap);
  CHECK(!anna.next_event() && anna.event_descriptor() >= 0);
}

TEST_F(SerfPair, events_queries_and_stats) {
  CHECK(bert.event("deploy", "v42", true));
  const serf::Event event = next_of(Kind::user);
  CHECK(event.name == "deploy" && event.payload == "v42" && event.coalesce);
  CHECK(event.ltime > serf::LamportTime{0} && event.at <= loop->now());

  const serf::QueryOptions options{
      .nodes = {"anna"}, .tags = {}, .acks = true, .relay_factor = 0, .timeout = 9s};
  Serf::Query query = *bert.query("load", "cpu", options);
  const serf::Event asked = next_of(Kind::query);
  CHECK(asked.from == "bert" && asked.timeout == 9s && asked.nodes == options.nodes);
  CHECK(query.next().value().ack);
  CHECK(anna.respond(serf::QueryId{asked.query}, "low"));
  const serf::Reply reply = query.next().value();
  CHECK(reply.from == "anna" && reply.payload == "low" && !reply.ack && !query.next());

  const serf::Stats s = bert.stats();
  CHECK(s.members == 2 && s.member_joins == 2 && s.encrypted);
  CHECK(s.events == 1 && s.queries == 1 && s.query_acks == 1 && s.query_responses == 1);
  for (const std::uint64_t count :
       {s.member_time, s.event_time, s.query_time, s.messages_received, s.messages_received_bytes,
        s.messages_sent, s.messages_sent_bytes}) {
    CHECK(count > 0);
  }
  for (const std::uint64_t count :
       {s.failed, s.left, s.intent_queue, s.event_queue, s.query_queue, s.member_leaves,
        s.member_failures, s.member_updates, s.member_flaps, s.query_duplicate_acks,
        s.query_duplicate_responses, s.dropped, s.coordinates_rejected, s.coordinate_resets}) {
    CHECK(count == 0);
  }
}

TEST_F(SerfPair, keys) {
  const Bytes first = as_bytes("1111111111111111"), second = as_bytes("2222222222222222");
  CHECK(!anna.keys(serf::KeyAction::install, second)->error);
  CHECK(!anna.keys(serf::KeyAction::use, second)->error);
  CHECK(!anna.keys(serf::KeyAction::force_use, first)->error);
  CHECK(!anna.keys(serf::KeyAction::remove, second)->error);
  const serf::KeyReport report = *anna.keys(serf::KeyAction::list);
  CHECK(report.nodes == 2 && report.responses == 2 && report.errors == 0);
  CHECK(report.keys.size() == 1 && report.primary_keys.at(key) == 2);
  CHECK(report.holders.at(key).size() == 2 && report.messages.empty() && report.silent.empty());
}

TEST_F(SerfPair, nonblocking_calls) {
  int succeeded = 0;
  const auto count = [&](const auto& result) { succeeded += result ? 1 : 0; };
  const SerfAsync::Done<void> done = count;
  const std::stop_token cancel;
  const std::string seed = "10.0.0.1:1";
  SerfAsync::join(bert, {&seed, 1}, {}, serf::Replay::no, count);
  SerfAsync::set_tags(bert, {}, cancel, done);
  SerfAsync::event(bert, "deploy", "v42", false, cancel, done);
  SerfAsync::query(bert, "load", "", {}, cancel, [&](const Result<Serf::Query>& query) {
    SerfAsync::next_reply(*query, cancel, count);
  });
  SerfAsync::respond(anna, next_of(Kind::query).query, "low", cancel, done);
  SerfAsync::keys(bert, serf::KeyAction::list, {}, cancel, count);
  SerfAsync::next_event(bert, cancel, count);
  SerfAsync::force_leave(bert, "carl", false, cancel, done);
  loop->run_for(20s);
  SerfAsync::leave(bert, cancel, done);
  loop->run_for(20s);
  CHECK(succeeded == 9);
}

}  // namespace
