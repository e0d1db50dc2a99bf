#include "app/seeds/seed_lists.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "app/os/shell_command.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr std::size_t list_bytes_max = std::size_t{64} * 1024;
constexpr auto command_longest = seconds{10};
constexpr auto command_usual = minutes{5};
constexpr auto command_after_failure = seconds{30};
constexpr auto hurried_time = minutes{1};

Error error(std::string why) { return {Errc::system, {}, std::move(why)}; }
Error system_error() { return error(std::strerror(errno)); }
Error too_long() { return error("longer than " + std::to_string(list_bytes_max / 1024) + " KiB"); }

std::string version_of(const struct stat& found) {
  std::string version;
  for (const auto part :
       {static_cast<long long>(found.st_dev), static_cast<long long>(found.st_ino),
        static_cast<long long>(found.st_size), static_cast<long long>(found.st_mtim.tv_sec),
        static_cast<long long>(found.st_mtim.tv_nsec)}) {
    version += std::to_string(part) + ' ';
  }
  return version;
}

// What is new since `version`, which is brought up to date.
std::optional<Result<std::string>> read_file(const std::string& path, std::string& version) {
  // A pipe without a writer would be waited for.
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return system_error();
  const auto read_all = [&]() -> std::optional<Result<std::string>> {
    struct stat found {};
    if (fstat(file, &found) != 0) return system_error();
    if (!S_ISREG(found.st_mode)) return error("is no file with lines");
    std::string now = version_of(found);
    if (now == version) return std::nullopt;
    std::string text(list_bytes_max + 1, '\0');
    const ssize_t count = pread(file, text.data(), text.size(), 0);
    if (count < 0) return system_error();
    version = std::move(now);
    text.resize(static_cast<std::size_t>(count));
    if (text.size() > list_bytes_max) return too_long();
    return text;
  };
  auto result = read_all();
  close(file);
  return result;
}

}  // namespace

std::vector<std::string> parse_list(std::string_view text) {
  constexpr std::string_view mark = "\xef\xbb\xbf";
  if (text.starts_with(mark)) text.remove_prefix(mark.size());
  std::vector<std::string> seeds;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    line = line.substr(0, line.find('#'));
    line = trimmed(line);
    if (!line.empty()) seeds.emplace_back(line);
  }
  return seeds;
}

bool SeedLists::is_list(std::string_view seed) {
  return seed.starts_with(file_prefix) || seed.starts_with(exec_prefix);
}

SeedLists::SeedLists(const std::vector<std::string>& given, Complain complain, Stopped stopped)
    : complain_{std::move(complain)}, stopped_{std::move(stopped)} {
  for (const std::string& seed : given) {
    Source& source = sources_.emplace_back();
    source.given = seed;
    if (!is_list(seed)) source.seeds = {seed};
  }
}

bool SeedLists::read(Time now, std::size_t members) {
  if (members < std::exchange(members_, members)) calm_at_ = now + hurried_time;
  hurried_ = members <= 1 || now < calm_at_;
  bool changed = false;
  for (Source& source : sources_) {
    if (!is_list(source.given)) continue;
    auto text = read(source, now);
    if (!text) continue;
    const std::string complaint = *text ? "" : source.given + ": " + (*text).error().detail;
    if (complaint != std::exchange(source.complaint, complaint) && !complaint.empty()) {
      complain_(complaint);
    }
    if (!*text) continue;
    auto seeds = parse_list(**text);
    if (seeds == source.seeds) continue;
    source.seeds = std::move(seeds);
    changed = true;
  }
  if (changed) calm_at_ = now + hurried_time;
  return changed;
}

std::optional<Result<std::string>> SeedLists::read(Source& source, Time now) const {
  const auto text = std::string_view{source.given};
  if (text.starts_with(file_prefix)) {
    return read_file(source.given.substr(file_prefix.size()), source.version);
  }
  if (source.next && now < *source.next && !hurried_) return std::nullopt;
  auto output = run(source.given.substr(exec_prefix.size()));
  source.next = now + (output ? seconds{command_usual} : command_after_failure);
  return output;
}

Result<std::string> SeedLists::run(const std::string& command) const {
  auto text = run_in_shell(
      command, {.longest = command_longest, .bytes_max = list_bytes_max, .stopped = stopped_});
  if (text && text->size() > list_bytes_max) return too_long();
  return text;
}

std::vector<std::string> SeedLists::seeds() const {
  std::vector<std::string> all;
  for (const Source& source : sources_) {
    all.insert(all.end(), source.seeds.begin(), source.seeds.end());
  }
  return all;
}

}  // namespace gossipod::app
