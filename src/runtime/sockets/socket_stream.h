// SocketStream: one TCP connection: what is to be sent, what may be received, and what the owner
// still has to be told. How bytes get in and out differs: see reactor/reactor_stream.h and
// io_uring/ring_stream.h. It calls nobody but its owner, when there is something to do for it.
//
// It belongs first to its link; closed by it, to the loop, for as long as the rest takes to go out
// (see lingerers.h).
//
// Threads: the loop's.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/link.h>

#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <optional>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

class SocketStream : public std::enable_shared_from_this<SocketStream> {
 public:
  // Who acts when there is something to do; may destroy the stream.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void on_stream_ready(const std::shared_ptr<SocketStream>& stream) = 0;
  };

  SocketStream(StreamId stream, const Endpoint& other, Owner& keeper)
      : id{stream}, peer{other}, owner{&keeper} {}
  virtual ~SocketStream() = default;
  SocketStream(const SocketStream&) = delete;
  SocketStream& operator=(const SocketStream&) = delete;

  // False if it could not even begin: `broken` says why.
  bool connect();
  bool adopt(Fd accepted);

  // The outcome of connecting, once it is writable. True if it is connected now.
  bool finish_connecting();
  void write(SharedBytes bytes);
  void finish();
  // Sends as much as can be sent now, then the finish if it is wanted.
  virtual void flush() = 0;
  // What has arrived, in `buffer` or in memory of the stream's own, until the next call; empty if
  // nothing more can be had now: nothing there, the peer finished, or broken.
  [[nodiscard]] virtual Bytes read(MutableBytes buffer) = 0;
  // Waits for what it needs next.
  virtual void wait() = 0;
  void reset();             // the peer is told by force
  virtual void drop() = 0;  // the descriptor is gone

  [[nodiscard]] Endpoint local() const;
  [[nodiscard]] bool done() const { return peer_finished && finish_sent_; }
  [[nodiscard]] bool unsent() const { return !unsent_.empty(); }
  // It may stay open for long: a quarter of the process's descriptors is free.
  [[nodiscard]] bool may_be_kept() const;
  // Nobody reads it for now: the kernel is not to wait for us.
  virtual void stop_reading() {}
  void start_keepalive();
  // For a kept stream that nobody reads: whether the peer has closed it or it has failed.
  // Discards bytes that the peer should not have sent, because they would hide the end.
  [[nodiscard]] bool check_ended(MutableBytes scratch);

  const StreamId id;
  const Endpoint peer;
  Owner* owner;

  // To be dealt with by the owner, who clears them.
  bool readable = false;  // there may be something: read() says so when it is not
  bool writable = false;
  bool accepted = false;     // to be told
  bool written = false;      // to be told
  std::uint64_t stalls = 0;  // to be told: no buffer was free for what came
  std::optional<Error> broken;
  bool refused = false;   // so it broke: nobody listens there
  bool eventful = false;  // it is in its owner's list

  bool connecting = false;
  bool paused = false;
  bool kept = false;  // in silence
  bool peer_finished = false;

 protected:
  // The descriptor is there now.
  virtual bool begin() = 0;
  void fail(int number);
  // A read returned no bytes. That is the peer's FIN only if the connection was not aborted: the
  // kernel reports a reset or a timeout once, to any call, and then reads return no bytes too.
  void on_end_of_input() { peer_finished |= !aborted_; }
  // So many bytes of what is unsent went out.
  void sent(std::size_t bytes);
  // If it is wanted, and all is sent.
  void send_finish();

  Fd fd_;
  std::list<SharedBytes> unsent_;
  std::size_t offset_ = 0;  // into the first

 private:
  bool finish_wanted_ = false;
  bool finish_sent_ = false;
  bool aborted_ = false;
};

}  // namespace gossipod::runtime
