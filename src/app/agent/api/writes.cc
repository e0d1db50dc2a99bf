// Routes that need write access. The key routes are in keys.cc.
#include <gossipod/async.h>

#include "app/agent/api/body.h"
#include "app/agent/api/call.h"
#include "app/agent/catalog/member_json.h"

namespace gossipod::app::agent::api {
namespace {

http::Response accepted() { return http::json_response(Json::object(), 202); }

SerfAsync::Done<void> answer_with(const Call& call, const http::Response& response) {
  return unless_failed<void>(call.context, call.reply,
                             [reply = call.reply, response](const auto&) { reply(response); });
}

// Streams the rows of a reachability test as they arrive.
class ReachStream final : public http::Stream {
 public:
  void add(std::string_view kind, const Json& data) {
    text_ += stream_event(kind, data);
    ended_ = kind == "done";
    wake();
  }
  std::string read() override { return std::exchange(text_, {}); }
  [[nodiscard]] std::size_t unread() const override { return text_.size(); }
  [[nodiscard]] bool ended() const override { return ended_; }

 private:
  std::string text_;
  bool ended_ = false;
};

}  // namespace

void delete_member(const Call& call) {
  const auto prune = query_flag(call, "prune");
  if (!prune) return;
  if (call.context.directory.find(call.name) == nullptr &&
      !call.context.node.snapshot_peers().contains(call.name))
    return call.reply(problem_of(unknown_member(call.name)));
  if (call.name == call.context.config.name)
    return call.reply(http::problem(422, "bad_value", "use POST /v1/leave for this agent"));
  call.context.on_agent([&log = call.context.log, name = call.name] {
    log.info("agent.http: Force leaving node: " + name);
  });
  SerfAsync::force_leave(call.context.node, call.name, *prune, {}, answer_with(call, {204}));
}

void post_join(const Call& call) {
  Body body{call.request.body};
  const auto seeds = body.texts("seeds");
  const auto replay = body.flag("replay") ? serf::Replay::yes : serf::Replay::no;
  if (seeds.empty()) body.must_be("seeds", R"(a list of addresses, such as ["10.0.0.2:7946"])");
  if (const auto fault = body.fault()) return call.reply(*fault);
  const auto done = unless_failed<JoinReport>(
      call.context, call.reply, [reply = call.reply](const Result<JoinReport>& report) {
        reply(http::json_response(
            {{"contacted", report->contacted()}, {"seeds", seeds_json(*report)}}));
      });
  call.context.on_agent(
      [=, &backend = call.context.backend] { backend.join(seeds, replay, done); });
}

void post_message(const Call& call) {
  Body body{call.request.body};
  const auto to = body.text("to");
  const std::string data = body.bytes("data", "data_base64");
  const bool reliable = body.flag("reliable");
  if (data.empty() || as_bytes(data)[0] < serf::message_types)
    body.must_be("data", "non-empty, with a first byte of at least 10 (Serf reserves 0-9)");
  if (reliable && !to) body.must_be("to", "set for a reliable message");
  if (const auto fault = body.fault()) return call.reply(*fault);
  const Gossipod& node = call.context.node.node();
  const auto done = answer_with(call, accepted());
  if (!to) return Async::broadcast(node, data, {}, done);
  (reliable ? Async::send_reliable : Async::send)(node, *to, data, {}, done);
}

void post_user_event(const Call& call) {
  Body body{call.request.body};
  const std::string name = body.required_text("name");
  const std::string payload = body.bytes("payload", "payload_base64");
  const bool coalesce = body.flag("coalesce");
  if (const auto fault = body.fault()) return call.reply(*fault);
  SerfAsync::event(call.context.node, name, payload, coalesce, {}, answer_with(call, accepted()));
}

void patch_tags(const Call& call) {
  Body body{call.request.body};
  const serf::Tags set = body.tags("set");
  const auto remove = body.texts("delete");
  if (set.contains("")) body.must_be("set", "an object with non-empty keys");
  if (const auto fault = body.fault()) return call.reply(*fault);
  Context& context = call.context;
  const auto done =
      unless_failed<void>(context, call.reply, [&context, reply = call.reply](const auto&) {
        const Member self = context.node.node().local_member();
        reply(http::json_response({{"tags", tags_json(serf::tags_of(self.metadata))}}));
      });
  context.on_agent([=, &context] { context.backend.change_tags(set, remove, done); });
}

void post_ping(const Call& call) {
  Body body{call.request.body};
  const std::string to = body.required_text("to");
  if (const auto fault = body.fault()) return call.reply(*fault);
  const MemberRecord* member = call.context.directory.find(to);
  if (member == nullptr) return call.reply(problem_of(unknown_member(to)));
  const auto answer = [reply = call.reply](const Result<Duration>& time) {
    reply(http::json_response({{"us", microseconds_json(*time)}}));
  };
  Async::ping_at(call.context.node.node(), to, member->endpoint, {},
                 unless_failed<Duration>(call.context, call.reply, answer));
}

void post_reach(const Call& call) {
  Body body{call.request.body};
  const auto members = body.texts("members");
  if (const auto fault = body.fault()) return call.reply(*fault);
  const bool streams = call.request.header("accept").value_or("").contains("text/event-stream");
  const auto stream = streams ? std::make_shared<ReachStream>() : nullptr;
  ReachTester& reach = call.resources.reach;
  ReachTester::Listener listener;
  listener.on_done = [&reach, stream, reply = call.reply](const Result<ReachTable>& table) {
    if (table && stream) return stream->add("done", reach_json(*table));
    if (table) return reply(http::json_response(reach_json(*table)));
    if (table.error().code != Errc::busy) return reply(problem_of(table.error()));
    reply(http::problem(429, "too_often", table.error().detail)
              .with("Retry-After", std::to_string(reach.retry_after().count())));
  };
  if (stream) {
    listener.on_start = [stream, reply = call.reply](const ReachTable& table) {
      reply(http::stream_response(stream, stream_event("start", {{"members", table.names()}})));
    };
    listener.on_row = [stream](const auto& member) { stream->add("row", reach_json(member)); };
  }
  reach.test(members, std::move(listener));
}

void post_leave(const Call& call) {
  if (const auto fault = Body{call.request.body}.fault()) return call.reply(*fault);
  Context& context = call.context;
  context.leaving = true;
  call.reply(accepted());
  context.on_agent([&context] {
    context.log.info("agent.http: Graceful leave triggered");
    context.backend.leave([&context](const auto&) { context.backend.shut_down(); });
  });
}

}  // namespace gossipod::app::agent::api
