// ProcessLoop: one process's share of a VirtualLoop. It adds what that loop has no setting for: a
// wall clock of its own, paths that drop large datagrams, and a borrowed address.
#pragma once

#include <gossipod/loop.h>
#include <gossipod/virtual.h>

#include <functional>
#include <memory>

namespace gossipod::sim::contract {

class ProcessLoop final : public Loop {
 public:
  struct Hooks {
    std::function<void(Duration)> turn;  // a blocking call waits; the rest of the run must go on
    std::function<void()> on_turn;       // the node may have new events
    std::function<bool(const TxDatagram&)> fits;
    std::function<Endpoint(const Endpoint&)> destination;
    std::function<Endpoint(const Endpoint&)> source;
    std::function<Endpoint(const Endpoint&)> stream_source;
  };

  ProcessLoop(VirtualLoop& shared, Duration wall_clock_ahead, Hooks hooks);
  ~ProcessLoop() override;

  Result<std::unique_ptr<Link>> attach(const LinkOptions& options, Sink& sink) override;
  std::unique_ptr<Turns> drive(Sink& sink) override { return shared_.drive(sink); }
  [[nodiscard]] TimePoint now() const override { return shared_.now(); }
  [[nodiscard]] std::optional<Duration> wall_clock_ahead() const override { return ahead_; }
  void turn(Duration timeout) override { hooks_.turn(timeout); }
  void post(std::function<void()> task) override { shared_.post(std::move(task)); }
  void reschedule(Sink& sink) override;
  Result<void> watch(int descriptor, Interest interest,
                     std::function<void(Interest)> ready) override {
    return shared_.watch(descriptor, interest, std::move(ready));
  }
  void unwatch(int descriptor) override { shared_.unwatch(descriptor); }
  [[nodiscard]] bool can_watch() const override { return false; }
  Entropy& entropy() override { return shared_.entropy(); }
  [[nodiscard]] bool turned_by_caller() const override { return true; }
  [[nodiscard]] std::string_view body() const override { return shared_.body(); }

 private:
  class FaultyLink;

  VirtualLoop& shared_;
  Duration ahead_;
  Hooks hooks_;
  FaultyLink* link_ = nullptr;  // of the one node on this loop
};

}  // namespace gossipod::sim::contract
