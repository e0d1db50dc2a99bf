#include "app/seeds/seed_lists.h"

#include <gossipod/endpoint.h>
#include <sys/stat.h>

#include <algorithm>
#include <format>
#include <utility>

#include "app/text/text.h"
#include "app/text/words.h"
#include "runtime/posix/read_file.h"

namespace gossipod::app {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr std::size_t list_bytes_max = std::size_t{64} * 1024;
constexpr auto seed_command_timeout = seconds{10};
constexpr auto command_interval = minutes{5};
constexpr auto command_retry_interval = seconds{30};
constexpr auto fast_polling_time = minutes{1};

// Returns nullopt if the file still matches `version`; otherwise updates `version`.
std::optional<Result<std::string>> read_if_changed(const std::string& path, std::string& version) {
  struct stat found {};
  std::string now;
  if (stat(path.c_str(), &found) == 0) {
    now = std::format("{} {} {} {} {}", found.st_dev, found.st_ino, found.st_size,
                      found.st_mtim.tv_sec, found.st_mtim.tv_nsec);
    if (now == version) return std::nullopt;
  }
  auto text = runtime::read_regular_file(path, list_bytes_max);
  version = text ? now : "";
  return text;
}

}  // namespace

std::vector<std::string> split_seed_list(std::string_view list) {
  std::vector<std::string> seeds;
  while (!list.empty()) {
    list.remove_prefix(std::min(list.find_first_not_of(", \t\r\n"), list.size()));
    const bool is_command = list.starts_with(SeedLists::exec_prefix);
    const std::size_t end =
        is_command ? list.size() : std::min(list.find_first_of(",\r\n"), list.size());
    const std::string_view part = trimmed(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
    if (SeedLists::is_list(part) || parse_host_port(part)) {
      seeds.emplace_back(part);
    } else {
      for (std::string& item : list_items(part)) seeds.push_back(std::move(item));
    }
  }
  if (seeds.empty()) seeds.emplace_back();
  return seeds;
}

std::vector<std::string> split_seed_lists(const std::vector<std::string>& lists) {
  std::vector<std::string> seeds;
  for (const std::string& list : lists) {
    for (const std::string& seed : split_seed_list(list)) {
      const auto parts = parse_host_port(seed);
      const bool is_host = SeedLists::is_list(seed) && parts && parts->name.empty();
      seeds.push_back(is_host ? "dns+" + seed : seed);
    }
  }
  return seeds;
}

Result<std::vector<std::string>> parse_list(std::string_view text) {
  const auto plain = plain_text(text);
  if (!plain) return plain.error();
  std::vector<std::string> lines;
  for (text = *plain; !text.empty();) {
    std::string_view line = take_until(text, '\n');
    line = trimmed(line.substr(0, line.find('#')));
    if (!line.empty()) lines.emplace_back(line);
  }
  return split_seed_lists(lines);
}

bool SeedLists::is_list(std::string_view seed) {
  return seed.starts_with(file_prefix) || seed.starts_with(exec_prefix);
}

SeedLists::SeedLists(const std::vector<std::string>& given, OnError on_error, Stopped stopped,
                     std::shared_ptr<Shell> shell)
    : on_error_{std::move(on_error)}, stopped_{std::move(stopped)}, shell_{std::move(shell)} {
  for (const std::string& seed : given) {
    Source& source = sources_.emplace_back();
    source.given = seed;
    if (!is_list(seed)) source.seeds = {seed};
  }
}

bool SeedLists::read(Time now, std::size_t members) {
  if (members < std::exchange(members_, members)) fast_polling_until_ = now + fast_polling_time;
  fast_polling_ = members <= 1 || now < fast_polling_until_;
  bool changed = false;
  for (Source& source : sources_) {
    if (!is_list(source.given)) continue;
    auto text = read(source, now);
    if (!text) continue;
    const auto listed = *text ? parse_list(**text) : text->error();
    auto seeds = listed.value_or(source.seeds);
    std::string problem = listed ? "" : listed.error().detail;
    if (std::erase_if(seeds, &is_list) > 0) problem = "ignored a nested file: or exec: seed";
    if (problem != std::exchange(source.last_error, problem) && !problem.empty()) {
      on_error_(source.given + ": " + problem);
    }
    if (seeds == source.seeds) continue;
    source.seeds = std::move(seeds);
    changed = true;
  }
  if (changed) fast_polling_until_ = now + fast_polling_time;
  return changed;
}

std::optional<Result<std::string>> SeedLists::read(Source& source, Time now) const {
  const auto text = std::string_view{source.given};
  if (text.starts_with(file_prefix)) {
    return read_if_changed(source.given.substr(file_prefix.size()), source.version);
  }
  if (source.next && now < *source.next && !fast_polling_) return std::nullopt;
  auto output = run(source.given.substr(exec_prefix.size()));
  source.next = now + (output ? seconds{command_interval} : command_retry_interval);
  return output;
}

Result<std::string> SeedLists::run(const std::string& command) const {
  auto text = shell_->run(
      command, {.longest = seed_command_timeout, .bytes_max = list_bytes_max, .stopped = stopped_});
  if (!text || text->size() <= list_bytes_max) return text;
  return Error{Errc::too_large, {}, std::format("larger than {} KiB", list_bytes_max / 1024)};
}

std::vector<std::string> SeedLists::seeds() const {
  std::vector<std::string> all;
  for (const Source& source : sources_) all.append_range(source.seeds);
  return all;
}

}  // namespace gossipod::app
