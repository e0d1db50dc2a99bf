// ReactorLink: a link that is told when its sockets are ready, and then takes what is there.
//
// Threads: the loop's. The steady state (datagrams only) allocates nothing.
#pragma once

#include <gossipod/reactor.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "runtime/sockets/socket_link.h"

namespace gossipod::runtime {

class ReactorLink final : public SocketLink {
 public:
  ReactorLink(SocketLoop& loop, Sink& sink, Sockets sockets, std::uint32_t slot);
  Result<void> start() override;
  std::size_t send(std::span<const TxDatagram> batch) override;
  void on_stream_ready(const std::shared_ptr<SocketStream>& stream) override;

 private:
  // One of the two sockets: wakes the link when there is something to take.
  class Listener final : public Reactor::Waiter {
   public:
    explicit Listener(ReactorLink& link) : link_{link} {}
    Result<void> listen(Reactor& reactor, int descriptor);
    void close() { watch_.reset(); }
    void wait();
    void on_ready(bool readable, bool writable) override;

    bool ready = false;  // there may be something

   private:
    ReactorLink& link_;
    std::unique_ptr<Reactor::Watch> watch_;
    bool waits_ = false;
  };

  bool take_datagrams(TimePoint now) override;
  void take_connections(TimePoint now) override;
  void wait() override;
  void stop_listening() override;
  [[nodiscard]] std::shared_ptr<SocketStream> make_stream(StreamId id,
                                                          const Endpoint& peer) override;
  void turn_now();

  SocketLoop& engine_;    // only while attached
  bool failing_ = false;  // taking datagrams: tried again a little later
  Listener datagrams_{*this};
  Listener connections_{*this};
};

}  // namespace gossipod::runtime
