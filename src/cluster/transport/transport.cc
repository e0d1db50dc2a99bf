#include "cluster/transport/transport.h"

#include <cstdint>
#include <utility>

#include "base/reporter.h"
#include "runtime/sockets/descriptors.h"

namespace gossipod::cluster {

Result<Sink*> Transport::open(const Config& config, Sink& driver) {
  const runtime::TransportContext context{.host = this,
                                          .entropy = &around_.loop->entropy(),
                                          .counters = around_.counters,
                                          .observer = around_.observer};
  framed_ = std::make_unique<runtime::FramedLink>(driver, config, context);
  if (!config.accepts(PacketTransport::tls)) return framed_.get();
  watcher_ = std::make_unique<CredentialsWatcher>(config);
  auto credentials = watcher_->start();
  if (!credentials) return credentials.error();
  auto tls = runtime::TlsLink::make(*framed_, config, context, *std::move(credentials));
  tls_ = tls.get();
  framed_->set_tls(*tls);
  framed_->own(std::move(tls));
  return tls_;
}

Link& Transport::wrap(std::unique_ptr<Link> link) {
  if (tls_ != nullptr) {
    tls_->own(std::move(link));
  } else {
    framed_->own(std::move(link));
  }
  return *framed_;
}

void Transport::close() {
  if (watcher_) watcher_->stop();
  tls_ = nullptr;
  framed_.reset();
  clock_.reset();
}

void Transport::update(TimePoint now, Stats& gauges) {
  if (clock_) clock_->update();
  gauges.packet_connections = framed_->connections();
  if (tls_ == nullptr) return;
  if (const auto loaded = watcher_->poll()) apply(now, *loaded);
  gauges.tls_expiry_seconds = static_cast<std::uint64_t>(tls_->time_to_expiry().count());
}

void Transport::apply(TimePoint now, const CredentialsWatcher::Loaded& loaded) {
  Reporter reporter{around_.observer, around_.counters};
  if (!loaded) {
    reporter.count(Counter::tls_reloads_failed);
    return reporter.tell(now, Fact::Level::error, Fact::Id::tls_reload_failed,
                         {{"option", loaded.error().field}, {"reason", loaded.error().detail}});
  }
  tls_->use(*loaded);
  reporter.count(Counter::tls_reloads);
  reporter.tell(now, Fact::Level::info, Fact::Id::tls_reloaded,
                {{"expires_in_s", std::int64_t{tls_->time_to_expiry().count()}}});
}

TimePoint Transport::read_clock() {
  if (!clock_) clock_ = std::make_unique<LoopClock>(*around_.loop);
  return clock_->now();
}

// Watch connections and the application's own needs come before a complete mesh.
bool Transport::is_short_of_descriptors() const {
  return around_.has_sockets && runtime::uses_two_thirds_of_descriptors();
}

}  // namespace gossipod::cluster
