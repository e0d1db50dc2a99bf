#include "runtime/resolver/ares_channel.h"

#include <sys/time.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "runtime/resolver/system_files.h"

namespace gossipod::runtime {
namespace {

using std::chrono::milliseconds;

// The first retry interval. It doubles with each retry, and is shorter if the timeout is short.
constexpr Duration retry_interval = std::chrono::seconds{2};
constexpr int tries = 4;

}  // namespace

Error to_error(const std::string& host, int status) {
  switch (status) {
    case ARES_ENOTFOUND:
      return {Errc::unresolved, host, "there is no such host name"};
    case ARES_ENODATA:
      return {Errc::unresolved, host, "the name exists but has no address"};
    case ARES_ETIMEOUT:
    case ARES_ECANCELLED:
      return {Errc::timed_out, host, "the DNS lookup timed out"};
    case ARES_ENOMEM:
      return {Errc::system, host, "out of memory during the DNS lookup"};
    default:
      return {Errc::unresolved, host,
              std::string{"the DNS lookup failed: "} + ares_strerror(status)};
  }
}

Result<std::vector<std::string>> AresChannel::open() {
  const std::vector<std::string> names = search_list(question_.host);
  std::string lookups = "b";
  const Duration pause =
      std::clamp<Duration>(question_.timeout / tries, milliseconds{50}, retry_interval);
  ares_options options{};
  options.lookups = lookups.data();
  options.timeout = static_cast<int>(std::chrono::duration_cast<milliseconds>(pause).count());
  options.tries = tries;
  options.sock_state_cb = &on_socket;
  options.sock_state_cb_data = this;
  const int given = ARES_OPT_LOOKUPS | ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES | ARES_OPT_SOCK_STATE_CB;
  int status =
      ares_init_options(&channel_, &options, names.empty() ? given : given | ARES_OPT_DOMAINS);
  if (status != ARES_SUCCESS) {
    channel_ = nullptr;
    return to_error(question_.host, status);
  }
  std::string list = question_.servers.empty() ? name_servers() : "";
  for (const Endpoint& server : question_.servers)
    list += (list.empty() ? "" : ",") + to_string(server);
  if (!list.empty()) status = ares_set_servers_ports_csv(channel_, list.c_str());
  // If c-ares rejects the system's list, it keeps the servers that it found itself.
  if (status != ARES_SUCCESS && !question_.servers.empty()) return to_error(question_.host, status);
  return names.empty() ? std::vector{question_.host} : names;
}

void AresChannel::close() {
  alarm_.set(never);
  if (ares_channel channel = std::exchange(channel_, nullptr); channel != nullptr) {
    ares_destroy(channel);
  }
}

// Runs in a c-ares callback, so it must not call c-ares.
void AresChannel::watch(int socket, Loop::Interest interest) {
  if (!interest.read && !interest.write) return loop_.unwatch(socket);
  const auto watched = loop_.watch(socket, interest, [this, socket](Loop::Interest ready) {
    process(ready.read ? socket : ARES_SOCKET_BAD, ready.write ? socket : ARES_SOCKET_BAD);
  });
  if (!watched && !failed_)
    failed_ = Error{watched.error().code, question_.host, watched.error().detail};
}

void AresChannel::process(int readable, int writable) {
  if (channel_ == nullptr) return;
  ares_process_fd(channel_, readable, writable);
  if (readable != ARES_SOCKET_BAD || (has_response_ && loop_.now() >= deadline_)) {
    has_response_ = readable != ARES_SOCKET_BAD;
    deadline_ = loop_.now() + question_.timeout;
    // After a server has failed for a name, c-ares waits for dead ones. The next name may succeed.
    if (!has_response_) ares_cancel(channel_);
  }
  processed_();
}

bool AresChannel::wait(TimePoint longest) {
  longest = std::min(longest, deadline_);
  timeval span{};
  if (ares_timeout(channel_, nullptr, &span) != nullptr) {
    // Add a millisecond, because c-ares uses its own clock.
    const Duration until = std::chrono::seconds{span.tv_sec} +
                           std::chrono::microseconds{span.tv_usec} + milliseconds{1};
    longest = std::min(longest, loop_.now() + until);
  }
  alarm_.set(longest);
  return loop_.now() < longest;
}

}  // namespace gossipod::runtime
