#include "runtime/resolver/system_files.h"

#include <algorithm>
#include <cstdlib>
#include <span>

#include "base/text.h"
#include "runtime/posix/read_file.h"

namespace gossipod::runtime {
namespace {

using Words = std::span<const std::string_view>;

bool is_space(char c) { return static_cast<unsigned char>(c) <= ' '; }

// Passes the first word of each line of resolv.conf and of `more`, and the words that follow it.
void for_each_setting(const std::string& more, const auto& visit) {
  const std::string text = read_regular_file("/etc/resolv.conf", 1 << 20).value_or("") + more;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = take_until(rest, '\n');
    const auto words = list_items(line.substr(0, line.find_first_of("#;")));
    if (words.size() >= 2) visit(words[0], Words{words}.subspan(1));
  }
}

}  // namespace

std::vector<Endpoint> find_in_hosts_file(const Question& question) {
  const std::string host = lower_case(question.host);
  std::vector<Endpoint> found;
  const auto add = [&](std::string_view ip) {
    if (const auto address = Endpoint::from_ip(ip, question.port)) found.push_back(*address);
  };
  add(host);  // an SRV record may name an address
  // A blocklist has too many lines to split them all on the protocol thread.
  const std::string text = lower_case(read_regular_file("/etc/hosts", 1 << 28).value_or(""));
  for (std::size_t at = 0; (at = text.find(host, at + 1)) != std::string::npos;) {
    const char after = text[at + host.size()];
    if (!is_space(text[at - 1]) || (!is_space(after) && after != '#')) continue;
    std::string_view before = std::string_view{text}.substr(0, at);
    before.remove_prefix(before.rfind('\n') + 1);
    if (const auto words = list_items(before); !words.empty() && !before.contains('#'))
      add(words[0]);
  }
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
  for_each_setting(more, [&](std::string_view key, Words values) {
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

std::string name_servers() {
  std::string list;
  for_each_setting({}, [&](std::string_view key, Words values) {
    if (key != "nameserver") return;
    for (const std::string_view value : values) list.append(list.empty() ? "" : ",").append(value);
  });
  return list;
}

}  // namespace gossipod::runtime
