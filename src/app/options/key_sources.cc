#include "app/options/key_sources.h"

#include <fcntl.h>
#include <gossipod/config.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <system_error>
#include <utility>

#include "app/text/duration.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

constexpr std::size_t file_bytes_max = 1 << 16;
constexpr const char* variable = "GOSSIPOD_KEY";
constexpr const char* credentials = "CREDENTIALS_DIRECTORY";

Error wrong(std::string_view source, std::string why) {
  return {Errc::invalid_config, std::string{source}, std::move(why)};
}

// A path in a message, if it is one: a key given instead of its file is not repeated.
std::string shown(const std::string& path) {
  const bool path_like = path.starts_with('/') || path.find('.') != std::string::npos;
  return path_like && !parse_key(path) ? escaped(path) : "the file";
}

// As much as there is room for. 0, or errno.
int read_into(std::string& bytes, int file) {
  std::size_t size = 0;
  while (size < bytes.size()) {
    const ssize_t count = read(file, bytes.data() + size, bytes.size() - size);
    if (count < 0) return errno;
    if (count == 0) break;
    size += static_cast<std::size_t>(count);
  }
  bytes.resize(size);
  return 0;
}

class KeyCollector {
 public:
  Result<void> add_list(std::string_view source, std::string_view list) {
    const auto items = list_items(list);
    if (items.empty()) return wrong(source, "is empty: no key in it");
    for (const std::string& item : items) {
      auto key = parse_key(item);
      if (!key) return wrong(source, key.error().detail);
      given_.keys.push_back(*std::move(key));
    }
    return {};
  }

  // One key a line.
  Result<void> add_file(std::string_view source, const std::string& path) {
    const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) return unreadable(source, path, errno);
    if (is_open_to_all(file)) {
      given_.warnings.push_back(escaped(path) + ": any user can read these keys; chmod o-r it");
    }
    std::string bytes(file_bytes_max + 1, '\0');
    const int problem = read_into(bytes, file);
    close(file);
    if (problem != 0) return unreadable(source, path, problem);
    if (bytes.size() > file_bytes_max) {
      return wrong(source, escaped(path) + ": too long for a file of keys");
    }
    return add_lines(source, path, plain_text(bytes));
  }

  GivenKeys take() { return std::move(given_); }

 private:
  static Error unreadable(std::string_view source, const std::string& path, int problem) {
    return wrong(source, shown(path) + ": " + std::generic_category().message(problem));
  }

  Result<void> add_lines(std::string_view source, const std::string& path, std::string_view text) {
    const std::size_t before = given_.keys.size();
    for (std::size_t number = 1; !text.empty(); ++number) {
      const std::size_t end = std::min(text.find('\n'), text.size());
      const std::string_view line = text.substr(0, end);
      text.remove_prefix(std::min(end + 1, text.size()));
      const std::string_view content = line.substr(0, line.find('#'));
      if (trimmed(content).empty()) continue;
      auto key = parse_key(content);
      if (!key) {
        return wrong(
            source, escaped(path) + ", line " + std::to_string(number) + ": " + key.error().detail);
      }
      given_.keys.push_back(*std::move(key));
    }
    if (given_.keys.size() == before) return wrong(source, escaped(path) + ": no key in it");
    return {};
  }

  GivenKeys given_;
};

}  // namespace

Result<GivenKeys> gather_keys(std::span<const std::string> lists,
                              std::span<const std::string> files) {
  KeyCollector all;
  for (const std::string& list : lists) {
    if (auto added = all.add_list("--key", list); !added) return added.error();
  }
  for (const std::string& path : files) {
    if (auto added = all.add_file("--key-file", path); !added) return added.error();
  }
  if (!lists.empty() || !files.empty()) return all.take();

  if (const char* list = std::getenv(variable)) {
    if (auto added = all.add_list(variable, list); !added) return added.error();
  } else if (const char* folder = std::getenv(credentials)) {
    const std::string path = std::string{folder} + "/gossipod.key";
    if (access(path.c_str(), F_OK) != 0) return all.take();  // the service has others
    if (auto added = all.add_file(credentials, path); !added) return added.error();
  }
  return all.take();
}

void forget_key_variable() { unsetenv(variable); }

Result<std::vector<std::uint8_t>> parse_key(std::string_view text) {
  // The library decodes keys where it checks configurations, and only there.
  auto config = ConfigBuilder{}.with_name("key").with_key(text).build();
  if (!config) return config.error();
  return std::move(config->keys.front());
}

std::string without_keys(std::string text, std::span<char* const> words) {
  constexpr std::string_view placeholder = "(a key)";
  for (const std::string_view word : words) {
    const std::size_t value = word.starts_with("--") ? word.find('=') + 1 : 0;
    const std::string_view key = word.substr(value);
    if (!parse_key(key)) continue;
    for (auto at = text.find(key); at != std::string::npos; at = text.find(key, at)) {
      text.replace(at, key.size(), placeholder);
    }
  }
  return text;
}

bool is_open_to_all(int descriptor) {
  struct stat status {};
  return fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode) &&
         (status.st_mode & S_IROTH) != 0;
}

}  // namespace gossipod::app
