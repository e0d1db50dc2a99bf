// Resolver: from a name to addresses. Of a service, DNS knows hosts and ports (records SRV), and
// these are looked up in turn. For a host, first the hosts file has the word, then DNS, all
// records A and AAAA. Waiting is the loop's, so there is no thread and nothing blocks but the
// reading of two small files of the system's (hosts, resolv.conf), anew for each question.
//
// One object is one question. Destroyed, it is taken back: its answer is not told any more.
//
// Threads: the loop's. Ownership: the loop outlives it.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/loop.h>
#include <gossipod/time.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace gossipod::runtime {

// Of whom the name is. The hosts of a service are taken as DNS writes them, in full; or, `by_host`,
// as somebody would have typed them: the hosts file may know them, and search domains apply.
enum class NameOf : std::uint8_t { host, service, service_by_host };

struct Question {
  std::string host;
  NameOf name_of = NameOf::host;
  std::uint16_t port = 0;         // goes into the answers; 0: what the service says
  bool only_v4 = false;           // one packet less
  bool v4_first = true;           // else v6; then alternately
  Duration timeout{};             // for each response; then the answer is timed_out
  std::vector<Endpoint> servers;  // whom to ask; none: those of the system
};

class Resolver {
 public:
  // At least one address, at most limits::addresses_per_name_max, each once. Errors: unresolved
  // (there is none, or nobody knows), timed_out, unsupported, system; the field is the host.
  using Answer = Result<std::vector<Endpoint>>;
  // Called once, on the loop's thread, never from inside any call; it may destroy the resolver.
  using Done = std::function<void(Answer)>;

  virtual ~Resolver() = default;
};

// Never null.
[[nodiscard]] std::unique_ptr<Resolver> resolve(Loop& loop, const Question& question,
                                                Resolver::Done done);

}  // namespace gossipod::runtime
