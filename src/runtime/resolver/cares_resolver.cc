// Resolves host names with c-ares. IPv4 and IPv6 are separate queries, so that a server that
// ignores one of them causes only a short delay.
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <optional>
#include <utility>

#include "base/text.h"
#include "runtime/posix/read_file.h"
#include "runtime/resolver/address_list.h"
#include "runtime/resolver/ares_channel.h"
#include "runtime/resolver/resolver.h"
#include "runtime/resolver/service_resolver.h"
#include "runtime/resolver/telling.h"
#include "runtime/sockets/address.h"

namespace gossipod::runtime {
namespace {

// How long to wait for the second address family after the first has resolved.
constexpr Duration other_family_timeout = std::chrono::milliseconds{300};

// The absolute names to try for `host`, or none to leave the search to c-ares. Unlike glibc, c-ares
// gives up at a search domain whose server fails, and it does not reveal the domains.
std::vector<std::string> search_list(const std::string& host) {
  if (host.ends_with('.')) return {};
  std::string text = read_regular_file("/etc/resolv.conf", 1 << 20).value_or("");
  if (const char* domains = std::getenv("LOCALDOMAIN")) text.append("\nsearch . ").append(domains);
  if (const char* options = std::getenv("RES_OPTIONS")) text.append("\noptions ").append(options);
  std::vector<std::string> names;
  int ndots = 1;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = take_until(rest, '\n');
    const auto words = list_items(line.substr(0, line.find_first_of("#;")));
    if (words.size() < 2) continue;
    const bool is_search = words[0] == "search" || words[0] == "domain";
    if (is_search) names = {host + '.'};
    for (std::string_view word : std::span{words}.subspan(1)) {
      if (word.starts_with("ndots:")) ndots = parse_number<int>(word.substr(6)).value_or(ndots);
      if (word.ends_with('.')) word.remove_suffix(1);
      if (is_search && !word.empty()) names.push_back(host + '.' + std::string{word} + '.');
    }
  }
  // The name itself comes last if it has few dots.
  if (!names.empty() && std::ranges::count(host, '.') < ndots)
    std::ranges::rotate(names, names.begin() + 1);
  return names;
}

class HostResolver final : public Resolver {
 public:
  HostResolver(Loop& loop, const Question& question, Done done)
      : loop_{loop},
        question_{question},
        completion_{std::move(done)},
        channel_{loop, question, [this] { settle(); }} {
    if (find_in_hosts_file()) return;
    names_ = search_list(question_.host);
    if (!open("b")) return;
    if (names_.empty()) names_ = {question_.host};
    v4_.is_due = true;
    v6_.is_due = !question_.only_v4;
    settle();
  }

 private:
  // One address family's progress through the names.
  struct Search {
    HostResolver& owner;
    int family;
    std::size_t next = 0;
    bool is_due = false;
  };

  // Returns false after reporting an error.
  bool open(const char* sources) {
    const auto error = channel_.open(sources, names_.empty());
    deadline_ = loop_.now() + question_.timeout;
    if (error) finish(*error);
    return !error;
  }

  // Returns true if the lookup is complete. A hosts file entry overrides DNS for both families.
  bool find_in_hosts_file() {
    if (!open("f")) return true;
    Search both{*this, AF_UNSPEC};
    ask(question_.host, both);
    channel_.close();
    if (addresses_.empty()) {
      status_.reset();
      return false;
    }
    finish(addresses_.take(question_.v4_first));
    return true;
  }

  void ask(const std::string& name, Search& search) {
    ares_addrinfo_hints hints{};
    hints.ai_family = search.family;
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = ARES_AI_NOSORT;  // sorting opens a socket for each address
    ++pending_;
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
    --pending_;
    if (search.next > names_.size()) return;
    if (status == ARES_SUCCESS && search.next < names_.size()) {
      names_.resize(search.next);
      addresses_ = {};
    }
    search.is_due = search.next < names_.size();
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
      while (std::exchange(search->is_due, false) && search->next < names_.size())
        ask(names_[search->next++], *search);
    }
    if (channel_.failed()) return finish(*channel_.failed());
    const TimePoint now = loop_.now();
    const bool late = now >= deadline_;
    if (pending_ > 0 && !late) {
      if (!addresses_.empty()) deadline_ = std::min(deadline_, now + other_family_timeout);
      return channel_.wait(deadline_);
    }
    if (!addresses_.empty()) return finish(addresses_.take(question_.v4_first));
    finish(to_error(question_.host, late ? ARES_ETIMEOUT : status_.value_or(ARES_ENODATA)));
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
  int pending_ = 0;
  AddressList addresses_;
  std::optional<int> status_;  // the error to report
  TimePoint deadline_ = never;
  AresChannel channel_;  // destroyed first, because that runs callbacks
};

}  // namespace

std::unique_ptr<Resolver> resolve(Loop& loop, const Question& question, Resolver::Done done) {
  if (question.name_of != NameOf::host) return resolve_service(loop, question, std::move(done));
  return std::make_unique<HostResolver>(loop, question, std::move(done));
}

}  // namespace gossipod::runtime
