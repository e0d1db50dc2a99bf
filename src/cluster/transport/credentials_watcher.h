// CredentialsWatcher: loads a node's TLS files again when they change, on a thread of its own.
//
// It compares what the paths resolve to, so it also sees a replaced symbolic link, as in a
// Kubernetes Secret.
//
// Threads: any, one at a time.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "runtime/tls/credentials.h"

namespace gossipod::cluster {

class CredentialsWatcher {
 public:
  using Loaded = Result<runtime::TlsCredentialsRef>;

  explicit CredentialsWatcher(const Config& config);
  CredentialsWatcher(const CredentialsWatcher&) = delete;
  CredentialsWatcher& operator=(const CredentialsWatcher&) = delete;
  // Waits for the thread.
  ~CredentialsWatcher();

  // Loads the files on this thread, and if they are valid starts to watch them. Call it once.
  [[nodiscard]] Loaded start();
  // Does not wait.
  void stop();
  // The latest result since the last call, if there is one. An error is not repeated.
  [[nodiscard]] std::optional<Loaded> poll();

 private:
  using FileVersions = std::vector<std::int64_t>;

  [[nodiscard]] FileVersions read_versions() const;
  // Returns false if the watcher has stopped.
  [[nodiscard]] bool wait(Duration time);
  void watch(FileVersions loaded);

  const runtime::TlsOptions options_;
  std::mutex mutex_;
  std::condition_variable stopped_;
  bool is_stopped_ = false;
  std::optional<Loaded> result_;
  std::atomic<bool> has_result_{false};
  std::thread thread_;
};

}  // namespace gossipod::cluster
