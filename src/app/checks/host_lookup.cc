#include "app/checks/host_lookup.h"

#include <gossipod/endpoint.h>
#include <sys/eventfd.h>

#include <cerrno>
#include <system_error>

#include "app/checks/detached_thread.h"

namespace gossipod::app {
namespace {

using SharedLookup = std::shared_ptr<HostLookup>;

// The brackets keep a host named "unix" from being read as a socket path.
Result<std::vector<SocketAddress>> resolve_host(const std::string& host) {
  return SocketAddress::resolve("[" + host + "]:0");
}

// Returns 0 or an errno value.
int start_lookup_thread(const SharedLookup& lookup) {
  lookup->notice = runtime::Fd{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  if (!lookup->notice) return errno;
  return start_detached_thread([lookup] {
    lookup->addresses = resolve_host(lookup->host);
    lookup->finished = true;
    eventfd_write(lookup->notice.get(), 1);
  });
}

}  // namespace

std::shared_ptr<const HostLookup> HostLookups::start(const std::string& host) {
  std::erase_if(running_, [](const auto& entry) { return entry.second.expired(); });
  if (const auto found = running_.find(host); found != running_.end()) {
    if (auto shared = found->second.lock(); shared && !shared->finished) return shared;
  }
  auto lookup = std::make_shared<HostLookup>();
  lookup->host = host;
  if (host == "localhost") {  // /etc/hosts may list only one of its addresses
    for (const char* loopback : {"127.0.0.1", "::1"}) {
      if (const auto found = resolve_host(loopback)) lookup->addresses->push_back(found->front());
    }
  } else if (Endpoint::from_ip(host, 0)) {
    lookup->addresses = resolve_host(host);
  } else if (const int error = start_lookup_thread(lookup)) {
    lookup->addresses = Error{Errc::unresolved, "",
                              "lookup " + host + ": " + std::generic_category().message(error)};
  } else {
    running_[host] = lookup;
    return lookup;
  }
  lookup->finished = true;
  return lookup;
}

}  // namespace gossipod::app
