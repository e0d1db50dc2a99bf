// Application: one process with one node. It uses only the public API, and records its calls and
// what it sees. A process that is paused or has stopped makes no calls.
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/serf.h>

#include <map>
#include <optional>
#include <string>

#include "process_loop.h"
#include "stage.h"

namespace gossipod::sim::contract {

struct Setup {
  std::string name{};
  std::size_t host = 0;
  std::optional<std::size_t> advertised_host{};  // whose address it borrows
  NetworkType profile = NetworkType::lan;
  bool serf = false;
  bool multicast = true;  // otherwise it follows memberlist's rules
  bool state = false;
  bool encrypted = false;
  bool compression = true;
  std::size_t packet_bytes = limits::packet_bytes;
  std::size_t queue_bytes = 8 << 20;
  std::uint32_t bandwidth = 16 << 20;
  Duration clock{};
  PacketTransport transport = PacketTransport::udp;
  bool fallback = true;
  bool accepts_both = false;  // UDP and TCP
};

// Broadcasts, or events if the process has the Serf layer.
struct Burst {
  std::size_t count = 1;
  std::size_t bytes = 100;
  Duration wait{};           // uses the `*_within` call
  Duration query_timeout{};  // sends queries instead of events
  std::vector<std::string> only_to{};
  bool filters_by_tag = false;
};

enum class Ending : std::uint8_t { stop, kill, lost_host };

class Application {
 public:
  Application(Stage& stage, const Setup& setup, const std::string& id);
  Application(const Application&) = delete;
  Application& operator=(const Application&) = delete;

  [[nodiscard]] bool runs() const { return running_; }
  [[nodiscard]] bool can_call() const { return running_ && stage_.now() >= paused_until_; }

  // `then` runs when the call has returned.
  void join(const std::vector<std::size_t>& hosts, bool replay, const Stage::Action& then);
  void leave(Duration timeout, const Stage::Action& then);
  void remove(const std::string& member);
  void send(const Burst& burst);
  void write(const StateBatch& batch);
  void sync_state(Duration timeout);

  void pause(Duration span);
  void stop_reading(Duration span);
  void end(Ending how);
  void observe();

 private:
  Gossipod& node() { return serf_ ? serf_->node() : *plain_; }
  // Valid until the next record is added.
  Record& record(Type type);
  Details& record_details(Type type, Text name = {});
  // A call is `unknown` until it returns. begin_call() returns the index of its record.
  std::size_t begin_call(Type type, std::shared_ptr<const Details> details = nullptr);
  template <class T>
  void end_call(std::size_t call, const Result<T>& result);
  [[nodiscard]] std::stop_token cancel_after(Duration timeout);
  // Runs the rest of the schedule while the call waits.
  void block(const Stage::Action& call);
  void send_one(const Burst& burst, const std::shared_ptr<const Details>& details);

  void read_events();
  void on_event(const Event& event);
  void on_event(const serf::Event& event);
  void on_message(std::string_view payload, Seconds queued);
  void on_state(const StateChanged& change);
  [[nodiscard]] bool is_removed_in_serf(Text name) const;
  void poll_members();
  void poll_maps();
  void describe(const std::optional<State>& map, Details& details);

  Stage& stage_;
  Setup setup_;
  Text id_;
  std::shared_ptr<ProcessLoop> loop_;
  bool running_ = true;
  bool reading_ = true;
  bool is_blocked_ = false;  // in a call that takes time
  bool has_turned_ = false;  // since the last observation
  Duration paused_until_{};
  std::map<std::string, std::string> map_;  // what its writes should have produced

  // What the last polls showed.
  std::optional<std::uint64_t> epoch_;
  std::map<Text, Status> listed_;
  std::map<Text, Stamp> held_;
  bool isolated_ = false;

  std::optional<Gossipod> plain_;
  std::optional<Serf> serf_;
};

}  // namespace gossipod::sim::contract
