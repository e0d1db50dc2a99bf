#include "app/options/key_sources.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <system_error>
#include <utility>

#include "app/text/text.h"
#include "app/text/words.h"
#include "base/key_text.h"
#include "runtime/posix/read_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

constexpr std::size_t file_bytes_max = 1 << 16;
constexpr const char* key_variable = "GOSSIPOD_KEY";
constexpr const char* credentials = "CREDENTIALS_DIRECTORY";
constexpr auto secret_flags =
    std::to_array<std::string_view>({"key", "encrypt", "install", "use", "remove", "rpc-auth"});

Error key_error(std::string_view source, std::string why) {
  return {Errc::invalid_config, std::string{source}, std::move(why)};
}

// Users sometimes pass a key instead of its file. An error must not repeat it.
std::string shown(const std::string& path) {
  const bool path_like = path.starts_with('/') || path.contains('.');
  return path_like && !key_from_text(path) ? escaped(path) : "the file";
}

class KeyCollector {
 public:
  Result<void> add_list(std::string_view source, std::string_view list) {
    const auto items = list_items(list);
    if (items.empty()) return key_error(source, "is empty: it contains no key");
    for (const std::string& item : items) {
      auto key = key_from_text(item);
      if (!key) return key_error(source, key.error().detail);
      given_.keys.push_back(*std::move(key));
    }
    return {};
  }

  // One key per line.
  Result<void> add_file(std::string_view source, const std::string& path) {
    const runtime::Fd file{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
    if (!file)
      return key_error(source, shown(path) + ": " + std::generic_category().message(errno));
    if (is_open_to_all(file.get())) {
      given_.warnings.push_back(escaped(path) + ": any user can read these keys; chmod o-r it");
    }
    const auto bytes = runtime::read_file(file.get(), file_bytes_max);
    const auto text = bytes ? plain_text(*bytes) : bytes;
    if (!text) return key_error(source, shown(path) + ": " + text.error().detail);
    return add_lines(source, path, *text);
  }

  GivenKeys take() { return std::move(given_); }

 private:
  Result<void> add_lines(std::string_view source, const std::string& path, std::string_view text) {
    const std::size_t before = given_.keys.size();
    for (std::size_t number = 1; !text.empty(); ++number) {
      const std::string_view line = take_until(text, '\n');
      const std::string_view content = line.substr(0, line.find('#'));
      if (trimmed(content).empty()) continue;
      auto key = key_from_text(content);
      if (!key) {
        return key_error(
            source, escaped(path) + ", line " + std::to_string(number) + ": " + key.error().detail);
      }
      given_.keys.push_back(*std::move(key));
    }
    if (given_.keys.size() == before) return key_error(source, escaped(path) + ": contains no key");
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

  if (const char* list = std::getenv(key_variable)) {
    if (auto added = all.add_list(key_variable, list); !added) return added.error();
  } else if (const char* folder = std::getenv(credentials)) {
    const std::string path = std::string{folder} + "/gossipod.key";
    if (access(path.c_str(), F_OK) != 0)
      return all.take();  // the service has only other credentials
    if (auto added = all.add_file(credentials, path); !added) return added.error();
  }
  return all.take();
}

void erase_variable(const char* name) {
  if (char* const value = std::getenv(name)) std::memset(value, 0, std::strlen(value));
  unsetenv(name);
}

void forget_key_variable() { erase_variable(key_variable); }

std::vector<std::string> take_arguments(int argc, char** argv) {
  std::vector<std::string> words{argv + 1, argv + argc};
  for (std::size_t at = 0; at < words.size() && words[at] != "--"; ++at) {
    const std::string flag = words[at].substr(0, words[at].find('='));
    const std::size_t dashes = flag.find_first_not_of('-');
    if ((dashes != 1 && dashes != 2) || std::ranges::count(secret_flags, flag.substr(dashes)) == 0)
      continue;
    char* const key = flag == words[at] ? argv[at + 2] : argv[at + 1] + flag.size() + 1;
    if (key != nullptr) std::memset(key, 'x', std::strlen(key));
  }
  return words;
}

std::string without_keys(std::string text, std::span<const std::string> words) {
  constexpr std::string_view placeholder = "(a key)";
  for (const std::string_view word : words) {
    const std::size_t value = word.starts_with('-') ? word.find('=') + 1 : 0;
    const std::string_view key = word.substr(value);
    if (!key_from_text(key)) continue;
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
