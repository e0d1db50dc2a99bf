#include "runtime/resolver/system_files.h"

#include <cstdlib>
#include <span>

#include "base/text.h"
#include "runtime/posix/read_file.h"

namespace gossipod::runtime {
namespace {

using Words = std::span<const std::string_view>;

// Passes the first word of each line of the file and of `more`, and the words that follow it.
void for_each_line(const char* path, const std::string& more, const auto& visit) {
  const std::string text = read_regular_file(path, std::size_t{1} << 28).value_or("") + more;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = take_until(rest, '\n');
    const auto words = list_items(line.substr(0, line.find_first_of("#;")));
    if (words.size() >= 2) visit(words[0], Words{words}.subspan(1));
  }
}

}  // namespace

AddressList find_in_hosts_file(const Question& question) {
  const std::string host = lower_case(question.host);
  AddressList found;
  const auto add = [&](std::string_view ip) {
    if (const auto address = Endpoint::from_ip(ip, question.port)) found.add(*address);
  };
  add(host);  // an SRV record may name an address
  for_each_line("/etc/hosts", {}, [&](std::string_view ip, Words names) {
    if (std::ranges::contains(names, host, lower_case)) add(ip);
  });
  if (found.empty() && ('.' + host).ends_with(".localhost"))  // RFC 6761
    std::ranges::for_each(std::array{"127.0.0.1", "::1"}, add);
  return found;
}

std::vector<std::string> search_list(const std::string& host) {
  if (host.ends_with('.')) return {};
  std::string more;
  if (const char* domains = std::getenv("LOCALDOMAIN")) more.append("\nsearch . ").append(domains);
  if (const char* options = std::getenv("RES_OPTIONS")) more.append("\noptions ").append(options);
  std::vector<std::string> names;
  int ndots = 1;
  for_each_line("/etc/resolv.conf", more, [&](std::string_view key, Words values) {
    const bool is_search = key == "search" || key == "domain";
    if (is_search) names = {host + '.'};
    for (std::string_view word : values) {
      if (word.starts_with("ndots:")) ndots = parse_number<int>(word.substr(6)).value_or(ndots);
      if (word.ends_with('.')) word.remove_suffix(1);
      if (is_search && !word.empty()) names.push_back(host + '.' + std::string{word} + '.');
    }
  });
  // The name itself comes last if it has few dots.
  if (!names.empty() && std::ranges::count(host, '.') < ndots)
    std::ranges::rotate(names, names.begin() + 1);
  return names;
}

std::vector<Endpoint> name_servers() {
  std::vector<Endpoint> servers;
  for_each_line("/etc/resolv.conf", {}, [&](std::string_view key, Words values) {
    if (key != "nameserver") return;
    servers.push_back(Endpoint::from_ip(values[0], 53).value_or(Endpoint{}));
  });
  if (std::ranges::contains(servers, Endpoint{})) servers.clear();
  return servers;
}

}  // namespace gossipod::runtime
