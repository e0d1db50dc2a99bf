#include "app/checks/host_lookup.h"

#include <gossipod/endpoint.h>
#include <sys/eventfd.h>

#include <cerrno>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace gossipod::app {

struct HostLookup::Pending {
  runtime::Fd done{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  std::mutex mutex;
  Result<std::vector<SocketAddress>> result = std::vector<SocketAddress>{};
};

Result<std::vector<SocketAddress>> HostLookup::resolve(const CheckAddress& address,
                                                       const CheckTimer& timer,
                                                       CheckTimer::Time deadline) {
  const std::string port = ":" + std::to_string(address.port);
  if (address.host == "localhost") {  // /etc/hosts may list only one of its addresses
    std::vector<SocketAddress> loopback;
    for (const char* host : {"127.0.0.1", "[::1]"}) {
      if (const auto found = SocketAddress::resolve(host + port))
        loopback.push_back(found->front());
    }
    return loopback;
  }
  // The brackets keep a host named "unix" from being read as a socket path.
  const std::string text = "[" + address.host + "]" + port;
  if (Endpoint::from_ip(address.host, address.port)) return SocketAddress::resolve(text);

  const auto failure = [&](const std::string& why) {
    return Error{Errc::unresolved, {}, "lookup " + address.host + ": " + why};
  };
  if (!pending_) {
    auto pending = std::make_shared<Pending>();
    if (!pending->done) return failure(std::generic_category().message(errno));
    try {
      std::thread{[pending, text] {
        auto result = SocketAddress::resolve(text);
        const std::lock_guard lock{pending->mutex};
        pending->result = std::move(result);
        eventfd_write(pending->done.get(), 1);
      }}.detach();
    } catch (const std::system_error& error) {
      return failure(error.what());
    }
    pending_ = std::move(pending);
  }
  if (!timer.wait(deadline, {{pending_->done.get(), POLLIN, 0}})) return failure("timed out");
  const auto finished = std::exchange(pending_, nullptr);
  const std::lock_guard lock{finished->mutex};
  return finished->result;
}

}  // namespace gossipod::app
