// SocketLink: one node's sockets, and the order of its turn: datagrams, new connections, streams,
// then the sink's on_turn. Whatever wakes it, it first takes all that was receivable: the answer
// that a deadline waits for may be among that. How datagrams and connections come in differs: see
// reactor/reactor_link.h and io_uring/ring_link.h.
//
// The sink may do anything from its calls, destroying the link included: after every call it is
// asked again what is still there. Link's verbs never call the sink; what they find out is told in
// a turn of its own, soon.
//
// Threads: the loop's. The steady state (datagrams only) allocates nothing.
#pragma once

#include <gossipod/link.h>
#include <gossipod/loop.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "runtime/sockets/arrival_time.h"
#include "runtime/sockets/datagrams.h"
#include "runtime/sockets/segment_splitter.h"
#include "runtime/sockets/socket_stream.h"
#include "runtime/sockets/sockets.h"
#include "runtime/sockets/turnable.h"

namespace gossipod::runtime {

class SocketLoop;

class SocketLink : public SocketStream::Owner, public Turnable {
 public:
  SocketLink(SocketLoop& loop, Sink& sink, Sockets sockets, std::uint32_t slot);
  virtual Result<void> start() = 0;
  // Everything closed; nothing is called any more.
  void detach() override;

  void turn(TimePoint now) override;
  [[nodiscard]] TimePoint due() const override;

  [[nodiscard]] Sink* sink() const override { return sink_; }
  [[nodiscard]] std::uint32_t slot() const override { return slot_; }
  [[nodiscard]] const Endpoint& local() const { return sockets_.local; }

  // --- Link's verbs. Of a stream that is gone they are ignored.
  virtual std::size_t send(std::span<const TxDatagram> batch) = 0;
  void open(StreamId stream, const Endpoint& to);
  void write(StreamId stream, SharedBytes bytes);
  void finish(StreamId stream);
  void close(StreamId stream);
  void reset(StreamId stream);
  void pause(StreamId stream, bool paused);
  bool keep(StreamId stream);
  void keep_alive(StreamId stream);
  [[nodiscard]] std::optional<StreamEnds> ends(StreamId stream) const;

 protected:
  // False if more is waiting.
  virtual bool take_datagrams(TimePoint now) = 0;
  virtual void take_connections(TimePoint now) = 0;
  // True if every stream with input has been marked before an iteration that has a deadline.
  [[nodiscard]] virtual bool reports_streams_first() const { return false; }
  // The turn is over: waits for the next of what was taken.
  virtual void wait() = 0;
  // Nothing more comes from the sockets, which are closed next.
  virtual void stop_listening() = 0;
  [[nodiscard]] virtual std::shared_ptr<SocketStream> make_stream(StreamId id,
                                                                  const Endpoint& peer) = 0;

  // A socket that only gives errors is left alone for so long.
  static constexpr Duration pause_after_failures = std::chrono::milliseconds{50};

  // Takes what waits at the listener, at most so many; pauses if that cannot be done.
  void accept_some(TimePoint now, std::size_t most);
  [[nodiscard]] bool accepting() const { return accept_again_ == never; }
  // True once when the pause is over.
  bool accept_again(TimePoint now);
  void mark(const std::shared_ptr<SocketStream>& stream);
  void request_turn();
  // A turn of its own, at that time.
  void call_again(TimePoint at) { again_ = at; }
  [[nodiscard]] bool attached() const { return loop_ != nullptr; }
  // Call after receiving datagrams, to convert their timestamps.
  [[nodiscard]] const ArrivalClock& read_arrival_clock();
  // At most a batch, with their times of arrival.
  [[nodiscard]] std::span<RxDatagram> receive_batch(Datagrams& datagrams, TimePoint now);
  // Passes them to the sink, as far as the quota allows. The rest follow in the next turn.
  void deliver(TimePoint now, std::span<RxDatagram> messages,
               std::span<const std::size_t> segment_bytes);
  // The datagrams that this turn may still deliver.
  [[nodiscard]] std::size_t quota() const { return splitter_.quota(); }
  [[nodiscard]] Sockets& sockets() { return sockets_; }

 private:
  // Whether accepting goes on at once after that error: it was one connection's, which is gone. But
  // not for ever, if there is nothing else.
  [[nodiscard]] bool was_of_one_connection(int error);
  // Mostly we have no descriptors left. The connections wait in the kernel's queue: asking at once
  // would be asking for ever.
  void pause_accepting(TimePoint now, int error);
  void adopt(Fd fd, const Endpoint& from);
  bool attend_streams(TimePoint now);  // false: the others in the next turn
  void attend(TimePoint now, const std::shared_ptr<SocketStream>& stream);
  void poll_streams(TimePoint now);
  void look_at_kept(TimePoint now);
  void remove(const SocketStream& stream);
  void read(TimePoint now, const std::shared_ptr<SocketStream>& stream);
  void verb_done(const std::shared_ptr<SocketStream>& stream);
  void wait_for(const std::shared_ptr<SocketStream>& stream);
  [[nodiscard]] std::shared_ptr<SocketStream> find(StreamId stream) const;
  [[nodiscard]] bool has(const SocketStream& stream) const { return stream.owner == this; }

  SocketLoop* loop_;  // null: detached
  Sink* sink_;
  std::uint32_t slot_;
  Sockets sockets_;
  SegmentSplitter splitter_;
  bool in_turn_ = false;
  bool turn_requested_ = false;
  TimePoint last_turn_;
  ArrivalClock arrival_clock_{last_turn_};
  TimePoint again_ = never;
  TimePoint accept_again_ = never;  // after running out of descriptors
  unsigned accept_errors_ = 0;      // in a row
  Duration accept_pause_{};
  std::map<std::uint32_t, std::shared_ptr<SocketStream>> streams_;  // by StreamId
  std::vector<std::shared_ptr<SocketStream>> eventful_;
  std::size_t kept_ = 0;             // of the streams, in silence
  TimePoint looked_at_{};            // whether they have ended
  TimePoint next_poll_{};            // of many streams
  std::uint32_t unheard_turns_ = 0;  // in a row, in which not all streams were read
  std::uint64_t cut_off_ = 0;        // not yet told
  std::uint32_t next_incoming_ = 0;
};

}  // namespace gossipod::runtime
