// SerfCore: Serf's layer on a running node. It carries out what the machine asks for: changes of
// keys and lines of the snapshot; and hands its events to the application.
//
// Threads: the loop's, but for what says otherwise.
#pragma once

#include <gossipod/serf.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/events/handler_runner.h"
#include "cluster/events/mailbox.h"
#include "cluster/protocol.h"
#include "cluster/serf/state_files.h"
#include "serf/machine.h"

namespace gossipod::cluster {

class SerfCore final : public Layer, public std::enable_shared_from_this<SerfCore> {
 public:
  SerfCore(serf::Options options, std::shared_ptr<serf::Handler> handler);

  // --- Any thread but the loop's own
  [[nodiscard]] Result<void> load();  // first of all
  // When the node has stopped: the handler gets what waits, and files are written.
  void finish();
  [[nodiscard]] Mailbox<serf::Event>& events() { return *events_; }
  [[nodiscard]] bool has_handler() const { return runner_ != nullptr; }

  // For a command between turns. Null: closed.
  [[nodiscard]] serf::Machine* command();
  // Calls that when the packets of this turn are out: who is told may end the process at once.
  void when_sent(std::function<void()> tell) { outcomes_.push_back(std::move(tell)); }
  [[nodiscard]] const serf::Machine* machine() const { return machine_.get(); }

  // --- Layer
  swim::Node& open(NodeCore& core, SharedLoop& loop, const Config& config,
                   const swim::NodeContext& context, TimePoint now) override;
  void close() override;
  void settle(TimePoint now, bool answered) override { machine_->settle(now, answered); }
  [[nodiscard]] TimePoint next_deadline() const override { return machine_->next_deadline(); }
  std::optional<swim::Event> poll_event() override;
  void publish() override;

 private:
  // Any thread, until finish() returns: runs that on the loop, unless we are closed by then.
  void post(std::function<void()> task);
  void hand_over();
  void carry_out(const serf::KeyOrder& order);
  [[nodiscard]] std::vector<std::string> key_texts() const;
  void tell_of_file(Fact::Level level, const std::string& file, const std::string& reason);

  const serf::Options options_;
  std::shared_ptr<serf::Handler> handler_;  // until the runner has it
  const std::shared_ptr<Mailbox<serf::Event>> events_;
  std::shared_ptr<SerfHandlerRunner> runner_;
  std::size_t event_bytes_ = 0;
  NodeCore* core_ = nullptr;
  SharedLoop* loop_ = nullptr;
  std::unique_ptr<serf::Machine> machine_;
  std::vector<std::function<void()>> outcomes_;
  StateFiles::Loaded loaded_;
  StateFiles files_;
};

}  // namespace gossipod::cluster
