#include "app/checks/trust_store.h"

#include <fcntl.h>
#include <openssl/x509.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <string_view>
#include <system_error>

#include "base/text.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

std::string variable_or(const char* name, const std::string& fallback) {
  const char* const value = std::getenv(name);
  return value == nullptr || *value == '\0' ? fallback : value;
}

std::string read_trust_file(const std::filesystem::path& path) {
  const runtime::Fd file{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  std::string text;
  std::array<char, 16384> bytes{};
  for (ssize_t count = 0; file && (count = read(file.get(), bytes.data(), bytes.size())) > 0;)
    text.append(bytes.data(), static_cast<std::size_t>(count));
  return text;
}

}  // namespace

TrustStorePaths trust_store_paths() {
  // A statically linked OpenSSL knows only the directory of the system that it was built on.
  const std::string directories = std::string{X509_get_default_cert_dir()} + ":/etc/ssl/certs";
  return {variable_or("SSL_CERT_FILE", X509_get_default_cert_file()),
          variable_or("SSL_CERT_DIR", directories)};
}

std::vector<std::string> read_trust_store(const TrustStorePaths& paths) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  std::set<fs::path> files{fs::canonical(paths.file, ignored)};  // most have several links
  for (std::string_view rest = paths.directories; !rest.empty();) {
    for (fs::directory_iterator entry{take_until(rest, ':'), ignored};
         entry != fs::directory_iterator{}; entry.increment(ignored)) {
      if (entry->is_regular_file(ignored)) files.insert(fs::canonical(entry->path(), ignored));
    }
  }
  std::vector<std::string> contents;
  contents.reserve(files.size());
  for (const fs::path& file : files) contents.push_back(read_trust_file(file));
  return contents;
}

}  // namespace gossipod::app
