// fanout: one thread sends random messages as fast as it may, and each receiver is a process that
// counts them. The time runs until the last receiver has the last message. Prints one line of JSON.
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <random>
#include <thread>
#include <vector>

#include "process.h"
#include "transport.h"

namespace gossipod::bench {
namespace {

using namespace std::chrono_literals;

constexpr const char* fanout_usage =
    "usage: fanout broadcast|send|serf|c|zeromq [--receivers N] [--bytes N] [--seconds SECONDS]\n"
    "              [--warm-up SECONDS] [--body asio|io_uring] [--keys 0|1] [--tls FOLDER]\n";

std::size_t message_bytes(const Options& options) {
  return std::max(options.count("bytes", 100), number_bytes);
}

std::unique_ptr<Transport> transport_for(const Options& options) {
  const std::string& what = options.what();
  if (what == "broadcast" || what == "send") return node_transport(options, what == "send");
  if (what == "serf") return serf_transport(options);
  if (what == "c") return c_transport(options);
  return what == "zeromq" ? zeromq_transport(message_bytes(options)) : nullptr;
}

class Receivers {
 public:
  // Must be called before any thread is started. The processes end when this one does.
  Receivers(Transport& transport, Board& board, std::size_t count) : board_{board} {
    const pid_t sender = getpid();
    for (std::size_t number = 0; number < count; ++number) {
      const pid_t child = fork();
      if (child < 0) give_up("failed", "cannot start a receiver");
      processes_.push_back(child);
      if (child > 0) continue;
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (getppid() != sender) std::_Exit(0);
      dup2(STDERR_FILENO, STDOUT_FILENO);  // only the sender reports a result
      Tally& tally = board.tally(number);
      transport.receive("receiver-" + std::to_string(number), board.await_address(), tally);
      tally.ready = true;
      while (true) pause();
    }
  }

  [[nodiscard]] bool all_of(const auto& holds) const {
    for (std::size_t number = 0; number < processes_.size(); ++number) {
      if (!holds(board_.tally(number))) return false;
    }
    return true;
  }
  [[nodiscard]] std::uint64_t deliveries() const {
    std::uint64_t sum = 0;
    for (std::size_t number = 0; number < processes_.size(); ++number) {
      sum += board_.tally(number).messages;
    }
    return sum;
  }
  // Returns when the last message arrived. It gives up after `patience` without one.
  [[nodiscard]] Clock::time_point await_deliveries(std::uint64_t due, Duration patience) const {
    Clock::time_point last = Clock::now();
    for (std::uint64_t seen = deliveries(); seen < due && Clock::now() - last < patience;) {
      std::this_thread::sleep_for(1ms);
      if (const std::uint64_t now = deliveries(); std::exchange(seen, now) != now) {
        last = Clock::now();
      }
    }
    return last;
  }
  [[nodiscard]] double processor_seconds() const {
    double sum = 0;
    for (const pid_t process : processes_) {
      clockid_t clock{};
      timespec used{};
      if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &used) != 0) {
        give_up("failed", "a receiver has ended");
      }
      sum += static_cast<double>(used.tv_sec) + 1e-9 * static_cast<double>(used.tv_nsec);
    }
    return sum;
  }
  void end() const {
    for (const pid_t process : processes_) kill(process, SIGKILL);
    for (const pid_t process : processes_) waitpid(process, nullptr, 0);
  }

 private:
  Board& board_;
  std::vector<pid_t> processes_;
};

// Numbers the messages from `first`, and returns the next number.
std::uint64_t send_for(Transport& transport, Duration span, std::size_t bytes,
                       std::uint64_t first) {
  constexpr std::size_t pool_bytes = 1 << 18;
  std::string pool(pool_bytes + bytes, '\0');
  std::ranges::generate(pool, std::minstd_rand{std::random_device{}()});
  std::string message(bytes, '\0');
  const Clock::time_point end = Clock::now() + span;
  std::uint64_t sent = first;
  for (; sent % 64 != 0 || Clock::now() < end; ++sent) {
    pool.copy(message.data(), bytes, sent * bytes % pool_bytes);
    std::memcpy(message.data() + bytes - number_bytes, &sent, number_bytes);
    transport.send(message);
  }
  return sent;
}

void run(Transport& transport, const Options& options, std::size_t count) {
  Board& board = Board::create();
  const Receivers receivers{transport, board, count};
  board.publish_address(transport.listen());
  transport.await_receivers(count);
  const Clock::time_point joined = Clock::now();
  while (!receivers.all_of([](const Tally& one) { return one.ready.load(); })) {
    if (Clock::now() - joined > step_timeout) give_up("failed", "a receiver did not connect");
    std::this_thread::sleep_for(5ms);
  }
  std::this_thread::sleep_for(1s);  // for the gossip of the joins

  // The first broadcasts are also gossiped, which opens connections between the receivers.
  const std::uint64_t early =
      send_for(transport, options.seconds("warm-up", 0), message_bytes(options), 0);
  static_cast<void>(receivers.await_deliveries(early * count, 5s));
  const std::uint64_t delivered_early = receivers.deliveries();

  const double used_before = processor_seconds() + receivers.processor_seconds();
  const Clock::time_point start = Clock::now();
  const std::uint64_t sent =
      send_for(transport, options.seconds("seconds", 3), message_bytes(options), early);
  const Clock::time_point end =
      receivers.await_deliveries(sent * count, transport.is_reliable() ? Duration{5s} : 200ms);
  const double used = processor_seconds() + receivers.processor_seconds() - used_before;
  const auto deliveries = static_cast<double>(receivers.deliveries() - delivered_early);
  const bool complete = receivers.all_of(
      [&](const Tally& one) { return one.messages == sent && one.sum == sent * (sent - 1) / 2; });
  receivers.end();

  const double percent = 100 * deliveries / static_cast<double>((sent - early) * count);
  if (deliveries == 0 || (transport.is_reliable() && !complete)) {
    give_up("failed", "not every message arrived once: " + std::to_string(percent) + " %");
  }
  const double seconds = std::chrono::duration<double>(end - start).count();
  Figures figures;
  figures.set("messages_per_second", deliveries / static_cast<double>(count) / seconds);
  figures.set("cpu_us_per_delivery", 1e6 * used / deliveries);
  figures.set("delivered_percent", percent);
  figures.set("peak_kib", peak_kib());
  figures.print();
}

}  // namespace
}  // namespace gossipod::bench

int main(int argc, char** argv) {
  using namespace gossipod::bench;
  const auto options = Options::parse(argc, argv);
  const auto transport = options ? transport_for(*options) : nullptr;
  const std::size_t receivers = options ? options->count("receivers", 1) : 0;
  if (transport == nullptr || receivers < 1 || receivers > Board::receivers_max) {
    static_cast<void>(std::fputs(fanout_usage, stderr));
    return 2;
  }
  run(*transport, *options, receivers);
}
