// RingStream: a stream whose bytes the kernel moves: one request receives into a buffer of the
// loop's, and is made again when that was read; one sends what is unsent. A request to receive may
// keep a buffer while it waits: so for streams that are kept in silence one only waits for their
// end.
//
// Threads: the loop's.
#pragma once

#include <liburing.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "runtime/io_uring/ring_user.h"
#include "runtime/sockets/socket_stream.h"

namespace gossipod::runtime {

class RingStream final : public SocketStream, public RingUser {
 public:
  RingStream(RingLoop& loop, StreamId stream, const Endpoint& other, Owner& keeper)
      : SocketStream{stream, other, keeper}, RingUser{loop} {}

  void flush() override;
  [[nodiscard]] Bytes read(MutableBytes buffer) override;
  void wait() override;
  void drop() override;
  void stop_reading() override { cancel(receive); }
  void on_completion(unsigned kind, int result, unsigned flags) override;
  void call() override;

 private:
  enum Kind : unsigned { receive, send, ready };
  static constexpr std::size_t pieces_max = 16;
  static constexpr std::uint16_t none = 0xffff;
  struct Sending {  // the kernel reads it until the request comes back
    std::array<iovec, pieces_max> pieces;
    msghdr header;
  };

  bool begin() override;
  [[nodiscard]] std::shared_ptr<RingUser> itself() override;
  void on_received(int result, unsigned flags);
  void on_sent(int result);
  void receive_more();
  void wait_until(short events);
  void put_aside();
  void give_back(std::uint16_t& buffer);

  std::uint16_t filled_ = none;  // to be read
  std::size_t filled_bytes_ = 0;
  std::uint16_t read_ = none;        // lent to the reader
  std::vector<std::uint8_t> aside_;  // came while paused: the buffer is the others'
  bool ended_ = false;               // by the peer, behind what is to be read
  bool read_directly_ = false;       // something has arrived that no request has received
  bool called_ = false;              // soon
  int failed_ = 0;                   // the same
  std::unique_ptr<Sending> sending_;
};

}  // namespace gossipod::runtime
