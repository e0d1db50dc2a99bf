// VirtualNetwork: the clock and event queue of a simulated network. Events are ordered by time,
// then by insertion.
//
// At each instant, arrivals go into the receivers' inboxes, posted tasks run, and then every link
// with input or an expired deadline runs one iteration. A stalled link receives but does not run.
//
// Sink callbacks may do anything, including destroying links. Tasks may also run the loop.
// Threads: not thread-safe. Packet and event memory is reused, so datagrams cause no allocation
// after the peak.
#pragma once

#include <gossipod/link.h>
#include <gossipod/loop.h>
#include <gossipod/virtual.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <vector>

#include "runtime/deadline_heap.h"
#include "runtime/virtual/network_conditions.h"

namespace gossipod::runtime {

class VirtualLinks;
class VirtualStreams;
struct VirtualPort;

// A link's slot, with a generation that detects reuse.
struct LinkRef {
  std::uint32_t slot = 0;
  std::uint32_t generation = 0;
  friend bool operator==(const LinkRef&, const LinkRef&) = default;
};

// One side of one connection, see virtual_stream.h.
struct EndRef {
  std::uint32_t connection = 0;
  std::uint32_t generation = 0;
  std::uint32_t side = 0;
  friend bool operator==(const EndRef&, const EndRef&) = default;
};

struct VirtualEvent {
  enum class Kind : std::uint8_t { packet, segment, retry, linger, keepalive, wake };
  TimePoint at;
  std::uint64_t order = 0;  // assigned by VirtualNetwork::schedule
  Kind kind = Kind::packet;
  std::uint32_t index = 0;  // packet, segment, connection or link
  std::uint32_t generation = 0;
  std::uint32_t side = 0;
};

class VirtualNetwork {
 public:
  explicit VirtualNetwork(const VirtualOptions& options);
  ~VirtualNetwork();
  VirtualNetwork(const VirtualNetwork&) = delete;
  VirtualNetwork& operator=(const VirtualNetwork&) = delete;

  void turn(Duration timeout);
  void post(std::function<void()> task) { tasks_.push_back(std::move(task)); }
  void drop_tasks();  // without running them
  void reschedule(Sink& sink);
  void stall(const Endpoint& member, Duration span);

  [[nodiscard]] TimePoint now() const { return now_; }
  [[nodiscard]] NetworkConditions& conditions() { return conditions_; }
  void trace(const Endpoint& from, const Endpoint& to, Bytes delivered);
  [[nodiscard]] std::uint64_t trace_hash() const { return trace_; }
  [[nodiscard]] VirtualLinks& links() { return *links_; }
  [[nodiscard]] VirtualStreams& streams() { return *streams_; }

  // --- For links and streams
  void schedule(VirtualEvent event);
  void mark_ready(LinkRef link);    // it has input
  void set_deadline(LinkRef link);  // its sink's deadline may have changed

 private:
  [[nodiscard]] bool pending() const { return !tasks_.empty() || ready_head_ < ready_.size(); }
  bool advance(Duration timeout);
  void handle_events();
  void handle(const VirtualEvent& event);
  void run_tasks();
  void run_links();
  void link_turn(LinkRef link);
  [[nodiscard]] bool stalled(const VirtualPort& port) const;

  TimePoint now_{};
  std::uint64_t next_order_ = 0;
  NetworkConditions conditions_;
  std::uint64_t trace_ = 0;

  std::vector<VirtualEvent> events_;  // a binary heap
  std::deque<std::function<void()>> tasks_;
  DeadlineHeap deadlines_;      // by slot
  std::vector<LinkRef> ready_;  // from ready_head_ on
  std::size_t ready_head_ = 0;

  std::unique_ptr<VirtualLinks> links_;
  std::unique_ptr<VirtualStreams> streams_;
};

}  // namespace gossipod::runtime
