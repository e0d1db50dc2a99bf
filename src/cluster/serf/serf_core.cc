#include "cluster/serf/serf_core.h"

#include <utility>

#include "base/key_text.h"
#include "cluster/node_core.h"

namespace gossipod::cluster {
namespace {

std::size_t bytes_in(const serf::Event& event) {
  constexpr std::size_t tag_overhead = 96;
  std::size_t bytes = event.name.size() + event.payload.size() + event.from.size();
  for (const std::string& node : event.nodes) bytes += sizeof(std::string) + node.size();
  for (const serf::Member& member : event.members) {
    bytes += sizeof member + member.name.size();
    for (const auto& [key, value] : member.tags) bytes += tag_overhead + key.size() + value.size();
  }
  return bytes;
}

// Uses Serf's error texts. As in Serf, removing an absent key succeeds.
Result<void> change_keyring(session::Keys& keys, serf::KeyAction action, Bytes key) {
  if (action == serf::KeyAction::install) return keys.add(key);
  if (action == serf::KeyAction::use) {
    if (keys.use(key)) return {};
    return Error{Errc::key_absent, {}, "requested key is not in the keyring"};
  }
  const auto removed = keys.remove(key);
  if (removed || removed.error().code == Errc::key_absent) return {};
  return Error{Errc::key_in_use, {}, "removing the primary key is not allowed"};
}

}  // namespace

SerfCore::SerfCore(serf::Options options, std::shared_ptr<serf::Handler> handler)
    : options_{std::move(options)},
      handler_{std::move(handler)},
      events_{std::make_shared<Mailbox<serf::Event>>()},
      files_{options_} {}

// --- Startup and shutdown

Result<void> SerfCore::load() {
  auto loaded = files_.load();
  if (!loaded) return loaded.error();
  loaded_ = *std::move(loaded);
  return {};
}

swim::Node& SerfCore::open(NodeCore& core, SharedLoop& loop, const Config& config,
                           const swim::NodeContext& context, TimePoint now) {
  core_ = &core;
  loop_ = &loop;
  event_bytes_ = config.event_queue_bytes;
  const StateFiles::Loaded loaded = std::exchange(loaded_, {});
  if (!loaded.warning.empty()) {
    log_file_problem(Fact::Level::warning, options_.snapshot_path, loaded.warning);
  }
  machine_ = std::make_unique<serf::Machine>(config, options_, loaded.snapshot, context, now);
  if (core.has_handler()) machine_->pass_other_messages();
  if (handler_ != nullptr) {
    runner_ = std::make_shared<SerfHandlerRunner>(std::move(handler_), events_, core.executor(loop),
                                                  core.on_handler_failure(loop));
  }
  files_.begin(loop.loop().body() != "virtual", [this](const Error& why) {
    post([this, why] { log_file_problem(Fact::Level::error, why.field, why.detail); });
  });
  return machine_->node();
}

void SerfCore::close() {
  machine_->flush();
  deliver_events();
  machine_.reset();
  outcomes_.clear();
  events_->close();
}

void SerfCore::finish() {
  if (runner_ != nullptr) runner_->stop(core_->handles_here());
  files_.finish();
}

// --- Between event-loop iterations

serf::Machine* SerfCore::command() {
  if (machine_ == nullptr) return nullptr;
  machine_->settle(loop_->loop().now());
  core_->touch();
  return machine_.get();
}

void SerfCore::post(std::function<void()> task) {
  loop_->post([weak = weak_from_this(), task = std::move(task)] {
    const auto self = weak.lock();
    if (self != nullptr && self->machine_ != nullptr) task();
  });
}

// --- Results of an iteration

std::optional<swim::Event> SerfCore::poll_event() {
  while (auto event = machine_->poll_node_event()) {
    if (event->operation != 0 || core_->has_handler()) return event;
  }
  return std::nullopt;
}

void SerfCore::publish() {
  for (const serf::KeyOrder& order : machine_->keys().take_orders()) apply_key_order(order);
  deliver_events();
  if (!outcomes_.empty()) core_->flush();
  for (const auto& callback : std::exchange(outcomes_, {})) callback();
}

void SerfCore::deliver_events() {
  files_.append_snapshot(machine_->take_snapshot_lines());
  bool any = false;
  while (auto event = machine_->poll_event()) {
    any = true;
    event->at = loop_->loop().now();
    // Membership events get a larger limit, so that user events cannot displace them.
    std::size_t most = event->members.empty() ? event_bytes_ : 2 * event_bytes_;
    if (event->kind == serf::Event::Kind::name_lost) {
      most = SIZE_MAX;
      post([this] { core_->close(); });
    }
    const std::size_t bytes = bytes_in(*event);
    if (!events_->push(*std::move(event), bytes, most)) machine_->on_overflow("event");
  }
  if (any && runner_ != nullptr) runner_->wake();
}

// Reports success only after the keyring is on disk.
void SerfCore::apply_key_order(const serf::KeyOrder& order) {
  if (order.action == serf::KeyAction::list) {
    return post([this, query = order.query] {
      std::vector<std::string> texts;
      for (auto& key : core_->keys().list()) {
        texts.push_back(to_base64(key));
        wipe(key);
      }
      command()->keys().answer(query, {}, texts);
      for (std::string& text : texts) wipe(text);
    });
  }
  const auto answer = [this, query = order.query](const Result<void>& outcome) {
    post([this, query, outcome] { command()->keys().answer(query, outcome); });
  };
  const auto changed = change_keyring(core_->keys(), order.action, order.key->bytes());
  if (!changed) return answer(changed);
  auto keys = core_->keys().list();
  files_.write_keyring(keys, [answer](const Result<void>& written) {
    if (written) return answer({});
    answer(Error{Errc::system, {}, "Failed to write keyring file: " + to_string(written.error())});
  });
  for (auto& key : keys) wipe(key);
}

void SerfCore::log_file_problem(Fact::Level level, const std::string& file,
                                const std::string& reason) {
  core_->tell(loop_->loop().now(), level, Fact::Id::serf_file,
              {{"file", file}, {"reason", reason}});
}

}  // namespace gossipod::cluster
