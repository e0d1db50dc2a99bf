// Protocol: the state machine of a node's session, which is SWIM with an optional layer on top.
//
// Threads: loop thread only.
#pragma once

#include <gossipod/swim/machine.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "cluster/pending.h"

namespace gossipod::cluster {

class NodeCore;
class SharedLoop;

// A layer owns the SWIM node. The interface keeps its dependencies out of programs without one.
class Layer {
 public:
  virtual ~Layer() = default;
  // The core, the loop and the returned node stay valid until close().
  virtual swim::Node& open(NodeCore& core, SharedLoop& loop, const Config& config,
                           const swim::NodeContext& context, TimePoint now) = 0;
  virtual void close() = 0;

  // Consumes the node's events and runs due work. `answered` is true right after a response on an
  // outgoing stream.
  virtual void settle(TimePoint now, bool answered) = 0;
  // Called before the node may ask the layer for messages, whose ages depend on the time.
  virtual void set_time(TimePoint now) = 0;
  [[nodiscard]] virtual TimePoint next_deadline() const = 0;
  // Returns the node's events that the layer passes through.
  virtual std::optional<swim::Event> poll_event() = 0;
  // Lets events reach the layer's handler.
  virtual void release_handler() = 0;
  // Called at the end of each loop iteration.
  virtual void publish() = 0;
  // Called after publish().
  virtual void on_state_changed(const StateChanged& change) = 0;
  // After close(), on any thread but the loop's: delivers pending events and flushes files.
  virtual void finish() = 0;

  // --- Commands of the node that the layer must take part in. Only before close().
  // Whether the seeds of a join are retried.
  [[nodiscard]] virtual bool retries_seeds() const = 0;
  // The join counts as in progress while `running` returns true.
  virtual Result<void> begin_join(bool replay, std::function<bool()> running) = 0;
  virtual void leave(const PendingPointer<void>& pending, bool for_restart) = 0;
  virtual void remove(const PendingPointer<void>& pending, const std::string& member) = 0;
  // Persists the keyring after a local change.
  virtual void store_keys(const PendingPointer<void>& pending) = 0;
  // On any thread, at any time.
  [[nodiscard]] virtual Result<void> check_message(std::string_view data) const = 0;
  [[nodiscard]] virtual Result<void> check_metadata(std::string_view metadata) const = 0;

  // --- Events that callers admit on their own threads: see SendIntake. Only before close().
  [[nodiscard]] virtual std::size_t max_event_bytes() const = 0;  // when encoded
  [[nodiscard]] virtual bool admits_events() const = 0;
  virtual void send_admitted_event(TimePoint admitted_at, std::string_view name,
                                   std::string_view payload, bool coalesce) = 0;
};

class Protocol {
 public:
  using Event = swim::Event;

  explicit Protocol(swim::Node alone)
      : own_{std::make_unique<swim::Node>(std::move(alone))}, node_{*own_} {}
  Protocol(Layer& layer, swim::Node& below) : node_{below}, layer_{&layer} {}

  [[nodiscard]] swim::Node& node() const { return node_; }

  void expect(std::span<const wire::Message> messages) const { node_.expect(messages); }
  void expect_streams(std::size_t unheard) { node_.expect_streams(unheard); }
  void on_message(TimePoint now, const Arrival& arrival, const wire::Message& message) {
    node_.on_message(now, arrival, message);
  }
  void on_stream_opened(TimePoint now, StreamId stream) {
    set_time(now);
    node_.on_stream_opened(now, stream);
  }
  void on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                         const wire::StreamMessage& message) {
    settle(now);
    node_.on_stream_message(now, stream, from, message);
    settle(now, !stream.incoming());
  }
  void on_stream_refused(TimePoint now, StreamId stream) { node_.on_stream_refused(now, stream); }
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) {
    node_.on_stream_closed(now, stream, why);
    settle(now);
  }
  void on_deadline(TimePoint now) { node_.on_deadline(now); }

  std::optional<swim::Transmit> poll_transmit(TimePoint now, MutableBytes out) {
    set_time(now);
    auto transmit = node_.poll_transmit(now, out);
    if (transmit || layer_ == nullptr) return transmit;
    settle(now);  // deferred until here, so that it does not delay acks
    return node_.poll_transmit(now, out);
  }
  std::optional<swim::StreamOrder> poll_stream() { return node_.poll_stream(); }
  std::optional<Event> poll_event() { return layer_ ? layer_->poll_event() : node_.poll_event(); }
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min(node_.next_deadline(), layer_ ? layer_->next_deadline() : never);
  }

 private:
  void set_time(TimePoint now) {
    if (layer_ != nullptr) layer_->set_time(now);
  }
  void settle(TimePoint now, bool answered = false) {
    if (layer_ != nullptr) layer_->settle(now, answered);
  }

  std::unique_ptr<swim::Node> own_;
  swim::Node& node_;
  Layer* layer_ = nullptr;
};

}  // namespace gossipod::cluster
