// FaultyNetwork: partitions and truncated TCP connections on real sockets, without privileges.
#pragma once

#include <gossipod/gossipod.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "forwarding_sink.h"

namespace gossipod::test {

// Must outlive its nodes, which must all have the same IP address.
class FaultyNetwork {
 public:
  [[nodiscard]] Parts parts() {
    Parts parts;
    parts.link_factory = [this](Loop& loop, const LinkOptions& options,
                                Sink& sink) -> Result<std::unique_ptr<Link>> {
      auto link = std::make_unique<FaultyLink>(*this, sink);
      auto sockets = loop.attach(options, *link);
      if (!sockets) return sockets.error();
      link->own(*std::move(sockets));
      return std::unique_ptr<Link>{std::move(link)};
    };
    return parts;
  }

  // Drops all traffic between this node and the others, also on connections that are open.
  void isolate(const Gossipod& node) { isolated_port_ = node.local_endpoint().port; }
  // Ends each connection in the middle of its first large write.
  void truncate_streams() { truncating_ = true; }
  // Refuses all datagrams, like a socket whose send buffer is full.
  void fill_send_buffers() { buffers_full_ = true; }
  void heal() {
    buffers_full_ = false;
    isolated_port_ = 0;
    truncating_ = false;
  }
  [[nodiscard]] std::size_t truncated() const { return truncated_; }

 private:
  class FaultyLink final : public Link, public sim::ForwardingSink {
   public:
    FaultyLink(FaultyNetwork& network, Sink& sink) : ForwardingSink{sink}, network_{network} {}
    void own(std::unique_ptr<Link> sockets) { sockets_ = std::move(sockets); }

    [[nodiscard]] Endpoint local() const override { return sockets_->local(); }
    [[nodiscard]] std::size_t datagram_bytes_max() const override {
      return sockets_->datagram_bytes_max();
    }
    [[nodiscard]] bool secured() const override { return false; }
    [[nodiscard]] bool sends_from_local() const override { return sockets_->sends_from_local(); }

    std::size_t send(std::span<const TxDatagram> batch) override {
      if (network_.buffers_full_) return 0;
      std::vector<TxDatagram> passed;
      for (const TxDatagram& datagram : batch) {
        if (reaches(datagram.to.endpoint)) passed.push_back(datagram);
      }
      sockets_->send(passed);
      return batch.size();
    }

    void open(StreamId stream, const Peer& to) override {
      opened_to_[stream.value()] = to.endpoint;
      if (reaches(to.endpoint)) return sockets_->open(stream, to);
      unopened_.insert(stream.value());
    }
    void write(StreamId stream, SharedBytes bytes) override {
      if (!writable(stream)) return;
      if (!network_.truncating_ || bytes->size() < large_write_bytes) {
        return sockets_->write(stream, std::move(bytes));
      }
      auto half = std::make_shared<LargeBytes>();
      append(*half, Bytes{*bytes}.first(bytes->size() / 2));
      sockets_->write(stream, std::move(half));
      sockets_->finish(stream);
      finished_.insert(stream.value());
      ++network_.truncated_;
    }
    void finish(StreamId stream) override {
      if (writable(stream)) sockets_->finish(stream);
    }
    void close(StreamId stream) override {
      if (!unopened_.contains(stream.value())) sockets_->close(stream);
    }
    void reset(StreamId stream) override {
      if (!unopened_.contains(stream.value())) sockets_->reset(stream);
    }
    void pause(StreamId stream, bool paused) override {
      if (!unopened_.contains(stream.value())) sockets_->pause(stream, paused);
    }

    void on_stream_accepted(TimePoint now, StreamId stream,
                            const Endpoint& from) noexcept override {
      opened_to_.erase(stream.value());
      ForwardingSink::on_stream_accepted(now, stream, from);
    }
    void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override {
      if (!is_cut(stream)) ForwardingSink::on_stream_bytes(now, stream, bytes);
    }

   private:
    static constexpr std::size_t large_write_bytes = 2000;

    [[nodiscard]] bool reaches(const Endpoint& to) const {
      const std::uint16_t isolated = network_.isolated_port_;
      return (local().port == isolated) == (to.port == isolated);
    }
    // Only the node that opened a connection knows the other one, so it cuts both directions.
    [[nodiscard]] bool is_cut(StreamId stream) const {
      const auto found = opened_to_.find(stream.value());
      return found != opened_to_.end() && !reaches(found->second);
    }
    [[nodiscard]] bool writable(StreamId stream) const {
      return !unopened_.contains(stream.value()) && !finished_.contains(stream.value()) &&
             !is_cut(stream);
    }

    FaultyNetwork& network_;
    std::map<std::uint32_t, Endpoint> opened_to_;
    std::set<std::uint32_t> unopened_;
    std::set<std::uint32_t> finished_;
    std::unique_ptr<Link> sockets_;
  };

  std::atomic<std::uint16_t> isolated_port_ = 0;
  std::atomic<bool> truncating_ = false;
  std::atomic<bool> buffers_full_ = false;
  std::atomic<std::size_t> truncated_ = 0;
};

}  // namespace gossipod::test
