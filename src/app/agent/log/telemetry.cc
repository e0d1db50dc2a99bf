#include "app/agent/log/telemetry.h"

#include <sys/socket.h>

#include <algorithm>
#include <asio/ip/udp.hpp>
#include <format>
#include <utility>

#include "app/net/addresses.h"
#include "app/net/on_io.h"
#include "app/text/secrets.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::chrono::seconds flush_interval{10};  // statsd's default
constexpr std::size_t batch_bytes_max = 1400;
// Event names come from untrusted peers, so their number and length are limited.
constexpr std::size_t counted_names_max = 256;
constexpr std::size_t counted_name_bytes_max = 128;

runtime::Fd connect_sink(const std::string& address, int type) {
  const auto found = resolve(address, 0);
  if (!found) return {};
  const asio::ip::udp::endpoint where{asio::ip::make_address(ip_to_string(*found)), found->port};
  runtime::Fd socket{::socket(where.protocol().family(), type | SOCK_CLOEXEC, 0)};
  if (!socket || ::connect(socket.get(), where.data(), static_cast<socklen_t>(where.size())) != 0)
    return {};
  return socket;
}

}  // namespace

Telemetry::Telemetry(asio::io_context& io, std::function<std::vector<Reading>()> read)
    : read_{std::move(read)},
      timer_{io},
      host_{host_name()},
      stderr_{OutputQueue::to(STDERR_FILENO)} {}

void Telemetry::start(const Settings& settings) {
  const auto add = [&](const std::string& address, int type) {
    if (address.empty()) return;
    sinks_.emplace_back(OutputQueue::reopening([=] { return connect_sink(address, type); }));
  };
  add(settings.statsd_addr, SOCK_DGRAM);
  add(settings.statsite_addr, SOCK_STREAM);
  if (!sinks_.empty()) flush_periodically();
}

void Telemetry::flush_periodically() {
  flush();
  call_after(timer_, flush_interval, [this] { flush_periodically(); });
}

void Telemetry::flush() {
  if (sinks_.empty()) return;
  for (const auto& [name, kind, value] : readings()) {
    if (kind == Reading::Kind::gauge) {
      add_line(std::format("{}.{}", host_, name), static_cast<double>(value), "g");
    } else if (kind == Reading::Kind::sample) {
      add_line(name, static_cast<double>(value), "ms");
    } else if (std::uint64_t& sent = sent_[name]; value > sent) {
      add_line(name, static_cast<double>(value - std::exchange(sent, value)), "c");
    }
  }
  send_batch();
}

void Telemetry::dump() {
  const std::string now = local_time("%F %T %z %Z");
  std::string text;
  for (const auto& [name, kind, value] : readings()) {
    text += std::format("[{}][{}] 'serf-agent.{}': {}{}.000\n", now, static_cast<char>(kind),
                        escaped(name), kind == Reading::Kind::counter ? "Sum: " : "", value);
  }
  for (const auto& [name, runs] : runs_) {
    text += std::format("[{}][S] 'serf-agent.{}': Count: {} Sum: {:.3f}\n", now, escaped(name),
                        runs.count, runs.milliseconds);
  }
  stderr_.write(std::move(text));
}

void Telemetry::on_event(const serf::Event& event) {
  const bool query = event.kind == serf::Event::Kind::query;
  if (!query && event.kind != serf::Event::Kind::user) return;
  const std::string name =
      (query ? "serf.queries." : "serf.events.") + event.name.substr(0, counted_name_bytes_max);
  if (by_name_.size() < counted_names_max || by_name_.contains(name)) ++by_name_[name];
}

void Telemetry::on_script(const std::string& command, Duration took) {
  const std::string name =
      "agent.invoke." + without_secrets(command).substr(0, counted_name_bytes_max);
  const double milliseconds = std::chrono::duration<double, std::milli>{took}.count();
  Runs& runs = runs_[name];
  ++runs.count;
  runs.milliseconds += milliseconds;
  add_line(name, milliseconds, "ms");
}

std::vector<Reading> Telemetry::readings() const {
  std::vector<Reading> all = read_();
  for (const auto& [name, count] : by_name_) all.push_back({name, Reading::Kind::counter, count});
  return all;
}

void Telemetry::add_line(std::string name, double value, std::string_view unit) {
  std::ranges::replace_if(
      name, [](unsigned char byte) { return byte <= ' ' || byte == ':' || byte == '|'; }, '_');
  const std::string line = std::format("serf-agent.{}:{:f}|{}\n", name, value, unit);
  if (batch_.size() + line.size() > batch_bytes_max) send_batch();
  batch_ += line;
}

void Telemetry::send_batch() {
  for (OutputQueue& sink : sinks_) sink.write(batch_);
  batch_.clear();
}

}  // namespace gossipod::app::agent
