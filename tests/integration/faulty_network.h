// FaultyNetwork: partitions and truncated TCP connections on real sockets, without privileges.
#pragma once

#include <gossipod/gossipod.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace gossipod::test {

// Must outlive its nodes, which must all have the same IP address.
class FaultyNetwork {
 public:
  [[nodiscard]] Parts parts() {
    Parts parts;
    parts.link_factory = [this](Loop& loop, const LinkOptions& options,
                                Sink& sink) -> Result<std::unique_ptr<Link>> {
      auto sockets = loop.attach(options, sink);
      if (!sockets) return sockets.error();
      return std::unique_ptr<Link>{std::make_unique<FaultyLink>(*this, *std::move(sockets))};
    };
    return parts;
  }

  // Drops all datagrams and new connections between this node and the others.
  void isolate(const Gossipod& node) { isolated_port_ = node.local_endpoint().port; }
  // Ends each connection in the middle of its first large write.
  void truncate_streams() { truncating_ = true; }
  void heal() {
    isolated_port_ = 0;
    truncating_ = false;
  }
  [[nodiscard]] std::size_t truncated() const { return truncated_; }

 private:
  class FaultyLink final : public Link {
   public:
    FaultyLink(FaultyNetwork& network, std::unique_ptr<Link> sockets)
        : network_{network}, sockets_{std::move(sockets)} {}

    [[nodiscard]] Endpoint local() const override { return sockets_->local(); }
    [[nodiscard]] std::size_t datagram_bytes_max() const override {
      return sockets_->datagram_bytes_max();
    }
    [[nodiscard]] bool secured() const override { return false; }
    [[nodiscard]] bool sends_from_local() const override { return sockets_->sends_from_local(); }

    std::size_t send(std::span<const TxDatagram> batch) override {
      std::vector<TxDatagram> passed;
      for (const TxDatagram& datagram : batch) {
        if (reaches(datagram.to)) passed.push_back(datagram);
      }
      sockets_->send(passed);
      return batch.size();
    }

    void open(StreamId stream, const Peer& to) override {
      if (reaches(to)) return sockets_->open(stream, to);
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

   private:
    static constexpr std::size_t large_write_bytes = 2000;

    [[nodiscard]] bool reaches(const Peer& to) const {
      const std::uint16_t isolated = network_.isolated_port_;
      return (local().port == isolated) == (to.endpoint.port == isolated);
    }
    [[nodiscard]] bool writable(StreamId stream) const {
      return !unopened_.contains(stream.value()) && !finished_.contains(stream.value());
    }

    FaultyNetwork& network_;
    std::unique_ptr<Link> sockets_;
    std::set<std::uint32_t> unopened_;
    std::set<std::uint32_t> finished_;
  };

  std::atomic<std::uint16_t> isolated_port_ = 0;
  std::atomic<bool> truncating_ = false;
  std::atomic<std::size_t> truncated_ = 0;
};

}  // namespace gossipod::test
