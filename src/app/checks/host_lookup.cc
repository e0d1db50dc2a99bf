#include "app/checks/host_lookup.h"

#include <gossipod/endpoint.h>
#include <malloc.h>
#include <pthread.h>
#include <sys/eventfd.h>

#include <cerrno>
#include <system_error>

namespace gossipod::app {
namespace {

using SharedLookup = std::shared_ptr<HostLookup>;

// The brackets keep a host named "unix" from being read as a socket path.
Result<std::vector<SocketAddress>> resolve_host(const std::string& host) {
  return SocketAddress::resolve("[" + host + "]:0");
}

void* run_lookup(void* argument) {
  const std::unique_ptr<SharedLookup> owner{static_cast<SharedLookup*>(argument)};
  HostLookup& lookup = **owner;
  lookup.addresses = resolve_host(lookup.host);
  lookup.finished = true;
  eventfd_write(lookup.notice.get(), 1);
  return nullptr;
}

// Returns 0 or an errno value. By default, each thread would take 8 MiB of address space for its
// stack and 64 MiB for a heap of its own.
int start_lookup_thread(const SharedLookup& lookup) {
  constexpr std::size_t stack_bytes = std::size_t{256} * 1024;
  lookup->notice = runtime::Fd{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  if (!lookup->notice) return errno;
#ifdef M_ARENA_MAX
  mallopt(M_ARENA_MAX, 4);
#endif
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, stack_bytes);
  pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
  auto* const argument = new SharedLookup{lookup};
  pthread_t thread{};
  const int error = pthread_create(&thread, &attributes, run_lookup, argument);
  pthread_attr_destroy(&attributes);
  if (error != 0) delete argument;
  return error;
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
