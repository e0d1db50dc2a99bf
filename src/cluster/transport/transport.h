// Transport: puts the decorators that a node's configuration needs between its driver and its link,
// and keeps their TLS credentials current.
//
//   driver ── FramedLink ── TlsLink, if TLS is accepted ── the loop's or the application's link
//
// Threads: the loop's, except for the destructor.
#pragma once

#include <gossipod/config.h>
#include <gossipod/loop.h>

#include <functional>
#include <memory>
#include <optional>

#include "cluster/loop/loop_clock.h"
#include "cluster/transport/credentials_watcher.h"
#include "runtime/framed/framed_link.h"
#include "runtime/tls/tls_link.h"

namespace gossipod::cluster {

class Transport final : private runtime::TransportHost {
 public:
  struct Surroundings {
    Loop* loop = nullptr;
    Counters* counters = nullptr;
    Observer* observer = nullptr;
    bool has_sockets = false;
    std::function<Endpoint()> advertised;
  };

  explicit Transport(Surroundings surroundings) : around_{std::move(surroundings)} {}

  // --- Lifecycle, in this order
  // Loads the TLS files. Returns the sink to which the link is to be attached.
  [[nodiscard]] Result<Sink*> open(const Config& config, Sink& driver);
  [[nodiscard]] Link& wrap(std::unique_ptr<Link> link);
  // Destroys the link.
  void close();

  // --- While it has a link
  [[nodiscard]] runtime::FramedLink& framed() { return *framed_; }
  [[nodiscard]] bool has_connections() const { return framed_->connections() > 0; }
  // Call once per iteration. Applies changed TLS files, and sets the gauges.
  void update(TimePoint now, Stats& gauges);

 private:
  [[nodiscard]] TimePoint read_clock() override;
  [[nodiscard]] Endpoint advertised() const override { return around_.advertised(); }
  [[nodiscard]] bool is_short_of_descriptors() const override;

  void apply(TimePoint now, const CredentialsWatcher::Loaded& loaded);

  const Surroundings around_;
  std::unique_ptr<LoopClock> clock_;  // null until it is needed
  std::unique_ptr<CredentialsWatcher> watcher_;
  std::unique_ptr<runtime::FramedLink> framed_;
  runtime::TlsLink* tls_ = nullptr;  // owned by framed_
};

}  // namespace gossipod::cluster
