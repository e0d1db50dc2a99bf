#include "app/node/node_command.h"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <memory>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "app/node/node_console.h"
#include "app/node/node_start.h"
#include "app/node/people_lines.h"
#include "app/node/trace_observer.h"
#include "app/os/background_jobs.h"
#include "app/os/line_buffer.h"
#include "app/os/signals.h"
#include "app/seeds/seed_lists.h"

namespace gossipod::app {
namespace {

constexpr std::size_t command_bytes_max = 1 << 20;

// An eventfd: rung by any thread, heard by the one that polls it.
class Bell {
 public:
  Bell() : descriptor_{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)} {}
  void ring() const { eventfd_write(descriptor(), 1); }
  [[nodiscard]] int descriptor() const { return descriptor_.get(); }

 private:
  runtime::Fd descriptor_;
};

class EventPrinter final : public EventHandler {
 public:
  EventPrinter(const Presenter& presenter, Output& output, const Bell& end)
      : presenter_{presenter}, output_{output}, end_{end} {}
  void on_event(const Event& event) override {
    // Nobody reads any more: leave, as a pipeline's program would end.
    if (!output_.write(presenter_.event(event))) end_.ring();
  }

 private:
  const Presenter& presenter_;
  Output& output_;
  const Bell& end_;
};

std::unique_ptr<Presenter> make_presenter(bool json) {
  if (json) return make_json_lines();
  return make_people_lines(supports_colour(STDOUT_FILENO));
}

enum class End : std::uint8_t { quit, asked };

// Commands until one is `quit`, somebody rings, or nobody reads our output any more. The end of the
// input ends only the commands.
End obey_input(NodeConsole& console, const Bell& end) {
  LineBuffer lines{command_bytes_max};
  std::array<char, 65536> bytes;
  std::array<pollfd, 3> polled{
      {{end.descriptor(), POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}, {STDOUT_FILENO, 0, 0}}};
  for (;;) {
    if (poll(polled.data(), polled.size(), -1) < 0) continue;
    if (polled[0].revents != 0 || (polled[2].revents & (POLLERR | POLLHUP)) != 0) {
      return End::asked;
    }
    if (polled[1].revents == 0) continue;
    const ssize_t count = read(STDIN_FILENO, bytes.data(), bytes.size());
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) continue;
    const std::size_t dropped = lines.dropped();
    if (count > 0) lines.add({bytes.data(), static_cast<std::size_t>(count)});
    if (count > 0) std::fill_n(bytes.begin(), count, 0);  // a command may contain a key
    while (const auto line = lines.next()) {
      if (!console.obey(*line)) return End::quit;
    }
    if (lines.dropped() != dropped) console.fail("", "ignored a line longer than 1 MiB");
    if (count <= 0) {
      if (const auto line = lines.rest(); line && !console.obey(*line)) return End::quit;
      polled[1].fd = -1;  // poll skips it
    }
  }
}

}  // namespace

int run_node(NodeOptions& options, Output& output, Parts brought) {
  reserve_standard_streams();
  Signals::block(Signals::Set::stop);
  raise_descriptor_limit();
  const std::unique_ptr<Presenter> presenter = make_presenter(options.json);
  const Bell end;
  std::atomic<bool> misconfigured = false;
  const auto give_up = [&] {
    misconfigured = true;
    end.ring();
  };

  Parts parts = std::move(brought);  // ends before what its handler and observer borrow
  parts.handler = std::make_shared<EventPrinter>(*presenter, output, end);
  parts.observer = std::make_shared<TraceObserver>(options.log, *presenter, output, options.trace);
  auto started = start_node(options.config, parts);
  if (!started) return print_error(to_string(started.error()));
  Gossipod node = std::move(*started);
  BackgroundJobs jobs;
  NodeConsole console{node, *presenter, output, &jobs};
  std::jthread readiness;
  std::optional<SeedFeed> seeds;  // if some are in lists

  StopRequests requests;
  std::thread leaving;  // separate from the signal thread, which must still see a second signal
  {
    const SignalThread signals{[&](const signalfd_siginfo& signal) {
      const auto request = requests.on_signal();
      if (request == StopRequests::Kind::force) _exit(128 + static_cast<int>(signal.ssi_signo));
      if (request != StopRequests::Kind::first) return;
      const auto leave = [&] {
        console.leave();
        node.stop();  // also cancels a command that blocks the main thread
        end.ring();
      };
      try {
        leaving = std::thread{leave};
      } catch (const std::system_error&) {
        leave();
      }
    }};
    console.print_ready();
    readiness = report_readiness(node, options.wait_for, *presenter, output);
    if (std::ranges::any_of(options.seeds, &SeedLists::is_list)) {
      seeds.emplace(options.seeds, join_from_feed(node, *presenter, output, give_up), &node);
      seeds->await_first_read(std::chrono::seconds{1});  // as console.join() waits
    } else if (!options.seeds.empty()) {
      console.join(options.seeds, give_up);
    }
    if (obey_input(console, end) == End::asked && node.is_running()) console.leave();
  }
  if (leaving.joinable()) leaving.join();
  node.stop();
  return misconfigured ? 1 : output.exit_code();
}

}  // namespace gossipod::app
