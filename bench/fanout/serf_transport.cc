// Serf's user events. The sender receives its own events too, as every Serf member does.
#include <gossipod/serf.h>

#include <utility>

#include "silent.h"
#include "transport.h"

namespace gossipod::bench {
namespace {

class EventCounter final : public serf::Handler {
 public:
  explicit EventCounter(Tally& tally) : tally_{tally} {}
  void on_event(const serf::Event& event) override {
    if (event.kind == serf::Event::Kind::user) tally_.count(event.payload);
  }

 private:
  Tally& tally_;
};

class SerfTransport final : public Transport {
 public:
  explicit SerfTransport(Options options) : options_{std::move(options)} {}

  std::string listen() override {
    start("sender", own_events_);
    return to_string(serf_->node().local_endpoint());
  }
  void await_receivers(std::size_t count) override {
    const auto complete = [&](const Members& all) { return all.size() > count; };
    require(serf_->node().wait_until(complete, step_timeout));
  }
  void send(std::string_view message) override {
    require(serf_->event_within("e", message, false, step_timeout));
  }

  void receive(const std::string& name, const std::string& address, Tally& tally) override {
    start(name, tally);
    require(serf_->join(address, step_timeout));
  }

 private:
  void start(std::string_view name, Tally& tally) {
    Parts parts;
    parts.observer = std::make_shared<Silent>();
    serf::Options serf_options;
    serf_options.user_event_size_limit = limits::serf_event_bytes_max;
    auto serf = Serf::start(fanout_config(options_, name), serf_options,
                            std::make_shared<EventCounter>(tally), parts);
    require(serf);
    serf_ = std::make_unique<Serf>(*std::move(serf));
  }

  Tally own_events_;
  const Options options_;
  std::unique_ptr<Serf> serf_;
};

}  // namespace

std::unique_ptr<Transport> serf_transport(const Options& options) {
  return std::make_unique<SerfTransport>(options);
}

}  // namespace gossipod::bench
