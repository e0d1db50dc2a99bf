#include "cluster/serf/serf_core.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <utility>

#include "base/key_text.h"
#include "cluster/node_core.h"
#include "envelope/keyring.h"

namespace gossipod::cluster {
namespace {

using KeyList = std::vector<std::vector<std::uint8_t>>;  // the primary key first

Result<void> change_keyring(auto& keys, const serf::KeyOrder& order) {
  if (order.action == serf::KeyAction::install) return keys.add(order.key->bytes());
  if (order.action == serf::KeyAction::use) return keys.use(order.key->bytes());
  return keys.remove(order.key->bytes());
}

// Applies an order to a copy of the keyring, and returns whether that changed it. Uses Serf's error
// texts. As in Serf, removing an absent key succeeds.
Result<bool> preview_order(KeyList& keys, const serf::KeyOrder& order) {
  envelope::Keyring copy;
  for (const auto& key : keys) static_cast<void>(copy.add(key));  // they are in use, so valid
  if (const auto applied = change_keyring(copy, order); !applied) {
    const Errc code = applied.error().code;
    if (code == Errc::key_in_use) return Error{code, {}, "removing the primary key is not allowed"};
    if (code != Errc::key_absent) return applied.error();
    if (order.action == serf::KeyAction::remove) return false;
    return Error{code, {}, "requested key is not in the keyring"};
  }
  KeyList before = std::exchange(keys, copy.list());
  const bool changed = before != keys;
  for (auto& key : before) wipe(key);
  return changed;
}

}  // namespace

SerfCore::SerfCore(serf::Options options, std::shared_ptr<serf::Handler> handler)
    : options_{std::move(options)},
      handler_{std::move(handler)},
      files_{std::make_shared<StateFiles>(options_)} {}

// --- Startup and shutdown

Result<void> SerfCore::load() {
  auto loaded = files_->load();
  if (!loaded) return loaded.error();
  loaded_ = *std::move(loaded);
  return {};
}

swim::Node& SerfCore::open(NodeCore& core, SharedLoop& loop, const Config& config,
                           const swim::NodeContext& context, TimePoint now) {
  core_ = &core;
  engine_ = &core.part<Engine>();
  loop_ = &loop;
  clock_ = std::make_shared<LoopClock>(loop.loop());
  const auto on_read = std::bind_front(&StateFiles::record_read, files_);
  events_ = std::make_shared<SerfQueue>(config.event_queue_bytes, limits::events_merged_above,
                                        SerfEventPolicy{clock_, on_read});
  const StateFiles::Loaded loaded = std::exchange(loaded_, {});
  if (!loaded.warning.empty()) {
    log_file_problem(Fact::Level::warning, options_.snapshot_path, loaded.warning);
  }
  machine_ = std::make_unique<serf::Machine>(config, options_, loaded.snapshot, context, now);
  machine_->pass_other_messages();
  machine_->keys().set_key_count(config.keys.size());
  snapshot_peers_ = machine_->snapshot_peers();
  rejoining_ = machine_->rejoin().in_progress();
  if (handler_ != nullptr) {
    runner_ = std::make_shared<SerfHandlerRunner>(std::move(handler_), events_, core.executor(loop),
                                                  core.on_handler_failure(loop));
    runner_->hold();
  }
  files_->begin(loop.loop().body() != "virtual", [this](const Error& why) {
    post([this, why] { log_file_problem(Fact::Level::error, why.field, why.detail); });
  });
  return machine_->node();
}

void SerfCore::close() {
  machine_->flush();
  deliver_events();
  machine_.reset();
  outcomes_.clear();
  key_orders_.clear();
  events_->close(/*keep=*/true);
}

void SerfCore::finish() {
  if (runner_ != nullptr) runner_->stop(core_->handles_here());
  files_->finish();
}

// --- Between event-loop iterations

serf::Machine* SerfCore::command() {
  if (machine_ == nullptr) return nullptr;
  machine_->settle(loop_->loop().now());
  engine_->touch();
  return machine_.get();
}

void SerfCore::post(std::function<void()> task) {
  loop_->post([weak = weak_from_this(), task = std::move(task)] {
    const auto self = weak.lock();
    if (self != nullptr && self->machine_ != nullptr) task();
  });
}

// --- Serf's own commands

void SerfCore::force_leave(const PendingPointer<void>& pending, const std::string& member,
                           bool prune) {
  auto done = completion(pending);
  if (command()) machine_->force_leave(member, prune, std::move(done));
}

void SerfCore::set_tags(const PendingPointer<void>& pending, const serf::Tags& tags) {
  auto done = completion(pending);
  if (command()) machine_->set_tags(tags, std::move(done));
}

void SerfCore::event(const PendingPointer<void>& pending, std::string_view name,
                     std::string_view payload, bool coalesce) {
  core_->part<SendIntake>().on_send();
  evaluate(pending, [&](serf::Machine& machine) { return machine.event(name, payload, coalesce); });
}

void SerfCore::event_within(const PendingPointer<void>& pending, const std::string& name,
                            const std::string& payload, bool coalesce, Duration timeout) {
  core_->part<Commands>().send_within(pending, timeout, [=, this] {
    Result<void> sent = command()->event(name, payload, coalesce);
    if (sent) core_->part<SendIntake>().on_unpublished_event();
    return sent;
  });
}

void SerfCore::send_admitted_event(TimePoint admitted_at, std::string_view name,
                                   std::string_view payload, bool coalesce) {
  const Result<void> sent = machine_->event(name, payload, coalesce, admitted_at);
  GOSSIPOD_ASSERT(sent.has_value());
}

void SerfCore::query(const PendingPointer<Serf::Query>& pending, const QueryHandle& handle,
                     std::string_view name, std::string_view payload,
                     const serf::QueryOptions& options) {
  evaluate(pending, [&](serf::Machine& machine) {
    // The queue closes when the state machine releases the callback, including at shutdown.
    const std::shared_ptr<ReplyQueue> replies{
        &handle.replies, [handle](auto*) { handle.replies.close(/*keep=*/true); }};
    const auto on_lost = [replies, &lost = handle.lost](const std::string& member) {
      lost.push_back(member);
    };
    auto on_reply = [replies, on_lost, &machine](std::optional<serf::Reply> reply) {
      if (!reply) return;
      const std::string responder = reply->ack ? "" : reply->from;
      if (!replies->offer(*std::move(reply))) {
        machine.on_overflow("response");
        if (!responder.empty()) on_lost(responder);
      }
      replies->serve_waiters();
    };
    const auto sent = machine.query(name, payload, options, std::move(on_reply), on_lost);
    return sent ? Result<Serf::Query>{handle.query} : sent.error();
  });
}

void SerfCore::respond(const PendingPointer<void>& pending, serf::QueryId query,
                       std::string_view payload) {
  evaluate(pending, [&](serf::Machine& machine) { return machine.respond(query, payload); });
}

void SerfCore::keys(const PendingPointer<serf::KeyReport>& pending, serf::KeyAction action,
                    const std::shared_ptr<const Secret>& key) {
  const auto done = completion(pending);
  if (command()) machine_->keys().run(action, key, done);
}

// --- Commands that arrive through Serf::node()

Result<void> SerfCore::begin_join(bool replay, std::function<bool()> running) {
  return command()->begin_join(replay, std::move(running));
}

void SerfCore::leave(const PendingPointer<void>& pending, bool for_restart) {
  using Peers = serf::Machine::Peers;
  // Any command can end the leave. A send that waits must not succeed before that is reported.
  auto done = [this, complete = completion(pending)](const Result<void>& outcome) {
    machine_->node().begin_draining(TimePoint::min());
    when_sent([this] {
      if (machine_ != nullptr) machine_->node().end_draining();
    });
    complete(outcome);
  };
  command()->leave(std::move(done), for_restart ? Peers::keep : Peers::forget);
}

void SerfCore::remove(const PendingPointer<void>& pending, const std::string& member) {
  if (command()->roster().find(member) == nullptr && !machine_->snapshot_peers().contains(member)) {
    return pending->complete(Error{Errc::unknown_member, member, "no member has that name"});
  }
  machine_->force_leave(member, false, completion(pending));
}

void SerfCore::store_keys(const PendingPointer<void>& pending) {
  key_orders_.push_back({{}, completion(pending)});
  if (key_orders_.size() == 1) post([this] { begin_key_order(); });
}

Result<void> SerfCore::check_message(std::string_view data) const {
  if (!data.empty() && as_bytes(data)[0] >= serf::message_types) return {};
  return Error{Errc::invalid_config, "data",
               "must start with a byte of 10 or more, because Serf reserves the others"};
}

Result<void> SerfCore::check_metadata(std::string_view metadata) const {
  const bool holds_tags = !metadata.empty() && as_bytes(metadata)[0] == serf::TagMap::type;
  if (holds_tags || options_.protocol < 3) return {};
  return Error{Errc::unsupported, "metadata",
               "a Serf member's metadata holds its tags: use set_tags"};
}

// --- Results of an iteration

std::optional<swim::Event> SerfCore::poll_event() {
  while (auto event = machine_->poll_node_event()) {
    // Without a handler, nobody may ever fetch membership events, which Serf's events duplicate.
    using Kind = swim::Event::Kind;
    const bool unique = event->kind == Kind::message || event->kind == Kind::missed ||
                        event->kind == Kind::isolated || event->kind == Kind::reconnected;
    if (event->operation != 0 || unique || core_->has_handler()) return event;
  }
  return std::nullopt;
}

void SerfCore::publish() {
  name_in_use_ = machine_->node().name_in_use();
  rejoining_ = machine_->rejoin().in_progress();
  for (const std::string& name : machine_->take_removed_peers()) {
    const std::scoped_lock lock{snapshot_peers_mutex_};
    snapshot_peers_.erase(name);
  }
  for (serf::KeyOrder& order : machine_->keys().take_orders()) take_key_order(std::move(order));
  deliver_events();
  if (!outcomes_.empty()) engine_->flush();
  for (const auto& callback : std::exchange(outcomes_, {})) callback();
}

void SerfCore::on_state_changed(const StateChanged& change) {
  events_->push_state(std::make_unique<serf::Event>(serf::Event{
      .kind = serf::Event::Kind::state_changed, .at = loop_->loop().now(), .state = change}));
  events_->serve_waiters();
  if (runner_ != nullptr) runner_->wake();
}

void SerfCore::deliver_events() {
  files_->append_snapshot(machine_->take_snapshot_lines());
  clock_->update();
  bool any = false;
  while (auto event = machine_->poll_event()) {
    any = true;
    event->at = loop_->loop().now();
    if (event->kind == serf::Event::Kind::name_lost) post([this] { core_->close(); });
    if (!events_->push(std::make_unique<serf::Event>(*std::move(event)))) {
      machine_->on_overflow("event");
    }
    // After each event, because a callback that asks for the next one would otherwise recurse.
    events_->serve_waiters();
  }
  if (any && runner_ != nullptr) runner_->wake();
  const TimePoint now = loop_->loop().now();
  if (any && events_->is_reader_behind(now)) machine_->node().slow_down_senders(now);
}

// --- Key orders. They run one at a time, and change the file before the keyring, so that a key
// that could not be stored is not used.

void SerfCore::take_key_order(serf::KeyOrder order) {
  if (key_orders_.size() >= limits::serf_key_changes_max) {
    return post([this, query = order.query] {
      command()->keys().answer(query, Error{Errc::busy, {}, "too many keyring writes are pending"});
    });
  }
  key_orders_.push_back({std::move(order)});
  if (key_orders_.size() == 1) post([this] { begin_key_order(); });
}

void SerfCore::begin_key_order() {
  const KeyTask& order = key_orders_.front();
  const bool local = order.stored != nullptr;
  if (!local && order.action == serf::KeyAction::list) return end_key_order({});
  if (!local && machine_->keys().history().is_reversed(order.query))
    return end_key_order(Error{Errc::remote, {}, "conflicts with a concurrent key change"});
  KeyList keys = engine_->session().keys().list();
  const auto changed = local ? Result<bool>{true} : preview_order(keys, order);
  if (changed && *changed) {
    files_->write_keyring(keys, [this, local](const Result<void>& written) {
      post([this, local, written] {
        if (written && local) return end_key_order({});
        if (written)
          return end_key_order(change_keyring(engine_->session().keys(), key_orders_.front()));
        end_key_order(
            Error{Errc::system, {}, "Failed to write keyring file: " + to_string(written.error())});
      });
    });
  } else {
    end_key_order(changed ? Result<void>{} : changed.error());
  }
  for (auto& key : keys) wipe(key);
}

void SerfCore::end_key_order(const Result<void>& outcome) {
  const KeyTask order = std::move(key_orders_.front());
  key_orders_.pop_front();
  if (!key_orders_.empty()) post([this] { begin_key_order(); });
  KeyList keys = engine_->session().keys().list();
  command()->keys().set_key_count(keys.size());
  std::vector<std::string> texts;
  for (auto& key : keys) {
    if (!order.stored && order.action == serf::KeyAction::list) texts.push_back(to_base64(key));
    wipe(key);
  }
  if (order.stored) return order.stored(outcome);
  command()->keys().answer(order.query, outcome, texts);
  for (std::string& text : texts) wipe(text);
}

void SerfCore::log_file_problem(Fact::Level level, const std::string& file,
                                const std::string& reason) {
  engine_->log(loop_->loop().now(), level, Fact::Id::serf_file,
               {{"file", file}, {"reason", reason}});
}

}  // namespace gossipod::cluster
