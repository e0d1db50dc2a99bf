// Resolves host names with c-ares. IPv4 and IPv6 are separate queries, so that a server that
// ignores one of them causes only a short delay.
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "runtime/resolver/address_list.h"
#include "runtime/resolver/ares_channel.h"
#include "runtime/resolver/service_resolver.h"
#include "runtime/resolver/system_files.h"
#include "runtime/resolver/telling.h"
#include "runtime/sockets/address.h"

namespace gossipod::runtime {
namespace {

// How long to wait for the second address family after the first has resolved.
constexpr Duration other_family_timeout = std::chrono::milliseconds{300};

class HostResolver final : public Resolver {
 public:
  HostResolver(Loop& loop, const Question& question, Done done)
      : loop_{loop},
        question_{question},
        completion_{std::move(done)},
        channel_{loop, question, [this] { settle(); }} {
    start();
  }

 private:
  // One address family's progress through the names.
  struct Search {
    HostResolver& owner;
    int family;
    std::size_t next = 0;
    bool is_waiting = false;
  };

  // An entry in the hosts file overrides DNS for both families. 0.0.0.0 blocks the name.
  void start() {
    const std::vector<Endpoint> listed = find_in_hosts_file(question_);
    for (const Endpoint& address : listed) addresses_.add(address);
    if (!addresses_.empty()) return finish(addresses_.take(question_.v4_first));
    if (!listed.empty())
      return finish(Error{Errc::unresolved, question_.host, "/etc/hosts blocks the name"});
    const auto names = channel_.open();
    if (!names) return finish(names.error());
    names_ = *names;
    if (question_.only_v4) v6_.next = names_.size();
    settle();
  }

  void ask(const std::string& name, Search& search) {
    ares_addrinfo_hints hints{};
    hints.ai_family = search.family;
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = ARES_AI_NOSORT;  // sorting opens a socket for each address
    search.is_waiting = true;
    ares_getaddrinfo(channel_.get(), name.c_str(), nullptr, &hints, &on_answer, &search);
  }

  // Runs in a c-ares callback, so it must not call c-ares.
  static void on_answer(void* argument, int status, int, ares_addrinfo* found) {
    Search& search = *static_cast<Search*>(argument);
    search.owner.take(search, status, found);
    if (found != nullptr) ares_freeaddrinfo(found);
  }

  // Only the first name that has an address of either family counts; later ones are other hosts.
  void take(Search& search, int status, const ares_addrinfo* found) {
    search.is_waiting = false;
    if (search.next > names_.size()) return;
    if (status == ARES_SUCCESS && search.next < names_.size()) {
      names_.resize(search.next);
      addresses_ = {};
    }
    // "Not found" for one family is less informative than an error for the other.
    const bool weak = status == ARES_ENODATA || status == ARES_ENOTFOUND;
    if (status != ARES_SUCCESS && (!status_ || !weak)) status_ = status;
    for (auto* node = found != nullptr ? found->nodes : nullptr; node; node = node->ai_next) {
      const auto endpoint = to_endpoint(node->ai_addr, question_.port);
      if (endpoint) addresses_.add(*endpoint);
    }
  }

  void settle() {
    for (Search* search : {&v4_, &v6_}) {
      while (!search->is_waiting && search->next < names_.size())
        ask(names_[search->next++], *search);
    }
    if (channel_.failed()) return finish(*channel_.failed());
    if (!addresses_.empty()) enough_at_ = std::min(enough_at_, loop_.now() + other_family_timeout);
    const bool is_waiting = v4_.is_waiting || v6_.is_waiting;
    if (is_waiting && channel_.wait(enough_at_)) return;
    if (!addresses_.empty()) return finish(addresses_.take(question_.v4_first));
    finish(to_error(question_.host, is_waiting ? ARES_ETIMEOUT : status_.value_or(ARES_ENODATA)));
  }

  void finish(Answer answer) {
    channel_.close();
    if (!completion_.told()) completion_.tell_soon(loop_, std::move(answer));
  }

  Loop& loop_;
  const Question question_;
  Telling completion_;
  std::vector<std::string> names_;
  Search v4_{*this, AF_INET}, v6_{*this, AF_INET6};
  AddressList addresses_;
  std::optional<int> status_;  // the error to report
  TimePoint enough_at_ = never;  // when to stop waiting for the other family
  AresChannel channel_;  // destroyed first, because that runs callbacks
};

}  // namespace

std::unique_ptr<Resolver> resolve(Loop& loop, const Question& question, Resolver::Done done) {
  if (question.name_of != NameOf::host) return resolve_service(loop, question, std::move(done));
  return std::make_unique<HostResolver>(loop, question, std::move(done));
}

}  // namespace gossipod::runtime
