#include "cluster/transport/credentials_watcher.h"

#include <sys/stat.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "cluster/loop/own_thread.h"
#include "cluster/loop/system_errors.h"

namespace gossipod::cluster {
namespace {

constexpr Duration watch_interval = std::chrono::seconds{1};
// Files that are being written one after another are loaded once they stop changing.
constexpr Duration settling_time = std::chrono::milliseconds{250};

// The process may change its working directory.
runtime::TlsOptions with_absolute_paths(runtime::TlsOptions options) {
  for (std::string* path :
       {&options.ca_file, &options.cert_file, &options.key_file, &options.crl_file}) {
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(*path, error);
    if (!path->empty() && !error) *path = absolute.string();
  }
  return options;
}

}  // namespace

CredentialsWatcher::CredentialsWatcher(const Config& config)
    : options_{with_absolute_paths(runtime::TlsOptions::of(config))} {}

CredentialsWatcher::~CredentialsWatcher() {
  stop();
  if (thread_.joinable()) thread_.join();
}

CredentialsWatcher::Loaded CredentialsWatcher::start() {
  const FileVersions versions = read_versions();
  Loaded loaded = runtime::load_credentials(options_);
  if (!loaded) return loaded;
  return catch_system_error([&]() -> Loaded {
    thread_ = own_thread([this, versions] { watch(versions); });
    return loaded;
  });
}

void CredentialsWatcher::stop() {
  const std::scoped_lock lock{mutex_};
  is_stopped_ = true;
  stopped_.notify_all();
}

std::optional<CredentialsWatcher::Loaded> CredentialsWatcher::poll() {
  if (!has_result_.load(std::memory_order_relaxed)) return std::nullopt;
  const std::scoped_lock lock{mutex_};
  has_result_.store(false, std::memory_order_relaxed);
  return std::exchange(result_, std::nullopt);
}

CredentialsWatcher::FileVersions CredentialsWatcher::read_versions() const {
  FileVersions versions;
  for (const std::string* path :
       {&options_.ca_file, &options_.cert_file, &options_.key_file, &options_.crl_file}) {
    struct stat status {};
    if (path->empty() || ::stat(path->c_str(), &status) != 0) continue;
    std::error_code ignored;
    const auto written = std::filesystem::last_write_time(*path, ignored).time_since_epoch();
    versions.insert(versions.end(), {static_cast<std::int64_t>(status.st_ino), status.st_size,
                                     status.st_ctime, static_cast<std::int64_t>(written.count())});
  }
  return versions;
}

bool CredentialsWatcher::wait(Duration time) {
  std::unique_lock lock{mutex_};
  return !stopped_.wait_for(lock, time, [this] { return is_stopped_; });
}

// Invalid files are tried again, because a certificate may become valid without a change.
void CredentialsWatcher::watch(FileVersions loaded) {
  std::string last_error;
  while (wait(watch_interval)) {
    const FileVersions versions = read_versions();
    if (versions == loaded && last_error.empty()) continue;
    if (!wait(settling_time)) return;
    Loaded result = runtime::load_credentials(options_);
    if (read_versions() != versions) continue;
    const std::string error = result ? std::string{} : to_string(result.error());
    const bool is_repeated = std::exchange(loaded, versions) == versions && error == last_error;
    last_error = error;
    if (is_repeated) continue;
    const std::scoped_lock lock{mutex_};
    // The loop may not have taken the last valid set yet. The error then waits for the next round.
    if (!result && result_ && *result_) {
      loaded.clear();
      continue;
    }
    result_ = std::move(result);
    has_result_.store(true, std::memory_order_relaxed);
  }
}

}  // namespace gossipod::cluster
