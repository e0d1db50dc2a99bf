// Reads /etc/hosts and /etc/resolv.conf, where the results of c-ares differ from those of glibc.
#pragma once

#include "runtime/resolver/resolver.h"

namespace gossipod::runtime {

// c-ares 1.34 would add the addresses of other hosts that share an alias with this one.
[[nodiscard]] std::vector<Endpoint> find_in_hosts_file(const Question& question);

// The absolute names to try for `host`, or none to leave the search to c-ares. Unlike glibc, c-ares
// gives up at a search domain whose server fails, and it does not reveal the domains.
[[nodiscard]] std::vector<std::string> search_list(const std::string& host);

// The name servers, separated by commas. c-ares 1.34 would ignore them all after one malformed line
// or an empty LOCALDOMAIN or RES_OPTIONS.
[[nodiscard]] std::string name_servers();

}  // namespace gossipod::runtime
