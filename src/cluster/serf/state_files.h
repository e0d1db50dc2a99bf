// Writes the snapshot and the keyring on a separate thread, so that a slow disk delays no probe.
// Pending data is bounded by the size of a snapshot.
//
// Threads: call load() first; record_read() and finish() on any thread; the rest on the event
// loop's.
#pragma once

#include <gossipod/serf/types.h>

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "runtime/sockets/fd.h"
#include "serf/snapshot.h"

namespace gossipod::cluster {

class StateFiles {
 public:
  // Called on the thread that writes.
  using Written = std::function<void(const Result<void>&)>;
  struct Loaded {
    serf::Snapshot snapshot{};
    std::string warning{};
  };

  explicit StateFiles(const serf::Options& options);
  ~StateFiles();
  StateFiles(const StateFiles&) = delete;
  StateFiles& operator=(const StateFiles&) = delete;

  // Does not modify an existing file.
  [[nodiscard]] Result<Loaded> load();
  // Without a thread, for virtual time, each call writes before it returns.
  void begin(bool with_thread, std::function<void(const Error&)> on_failure);
  void append_snapshot(const std::string& lines);
  // Also works after finish(), because a stopped node still hands out its events.
  void record_read(const serf::Event& event);
  // The primary key comes first. Call again only after `written`.
  void write_keyring(std::span<const std::vector<std::uint8_t>> keys, Written written);
  // Flushes everything to disk. Idempotent.
  void finish();

 private:
  using Lock = std::unique_lock<std::mutex>;
  static constexpr std::chrono::seconds retry_after{30};

  void queue_lines(Lock& lock, const std::string& lines);
  void wake(Lock& lock);
  void run();
  void flush_keyring(Lock& lock);
  void flush_snapshot(Lock& lock);
  Result<void> append_to_file(const std::string& lines);
  Result<void> rewrite_file(const std::string& text);
  bool open_file();

  const std::string snapshot_path_;
  const decltype(serf::Options::keyring_writer) keyring_writer_;
  std::function<void(const Error&)> on_failure_;
  // Used only by the writer thread.
  runtime::Fd file_;
  std::optional<std::size_t> cut_at_;  // offset of an incomplete last line

  std::mutex mutex_;
  std::condition_variable changed_;
  serf::Snapshot snapshot_;
  std::string lines_;
  std::size_t bytes_ = 0;          // file size, including lines_
  std::size_t compact_bytes_ = 0;  // file size at the last compaction attempt
  bool rewrite_ = false;           // lines were lost, so appending is not enough
  bool failing_ = false;
  std::vector<std::vector<std::uint8_t>> keyring_;
  Written keyring_written_;  // set while a write is pending
  bool with_thread_ = false;
  bool finishing_ = false;
  bool has_late_lines_ = false;  // appended after finish()
  std::mutex thread_mutex_;
  std::thread thread_;
};

}  // namespace gossipod::cluster
