#include "cluster/serf/state_files.h"

#include <fcntl.h>
#include <gossipod/limits.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "base/secret.h"
#include "base/utf8.h"
#include "cluster/loop/own_thread.h"
#include "runtime/posix/keyring_file.h"
#include "runtime/posix/read_file.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::cluster {
namespace {

constexpr unsigned snapshot_mode = 0600;  // its hashes could confirm a guessed payload
constexpr std::size_t waiting_bytes_max = 1 << 20;

std::string errno_text() { return std::generic_category().message(errno); }

auto keyring_writer_of(const serf::Options& options) -> decltype(options.keyring_writer) {
  if (options.keyring_writer || options.keyring_path.empty()) return options.keyring_writer;
  return std::bind_front(runtime::write_keyring_file, options.keyring_path);
}

}  // namespace

StateFiles::StateFiles(const serf::Options& options)
    : snapshot_path_{options.snapshot_path},
      keyring_writer_{keyring_writer_of(options)},
      snapshot_{.rejoin_after_leave = options.rejoin_after_leave} {}

StateFiles::~StateFiles() {
  finish();
  if (has_late_lines_) ::fsync(file_.get());
}

bool StateFiles::open_file() {
  file_ = runtime::Fd{
      ::open(snapshot_path_.c_str(), O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, snapshot_mode)};
  return static_cast<bool>(file_);
}

Result<StateFiles::Loaded> StateFiles::load() {
  if (snapshot_path_.empty()) return Loaded{};
  if (!open_file()) {
    return Error{Errc::system, "snapshot",
                 "failed to open snapshot: " + snapshot_path_ + ": " + errno_text() +
                     "; it must be a readable and writable file in an existing folder"};
  }
  const auto invalid_file = [&](const std::string& why) {
    return Error{Errc::invalid_config, "snapshot",
                 snapshot_path_ + why + "; name another file, or remove it to start afresh"};
  };
  const auto text = runtime::read_regular_file(snapshot_path_, limits::serf_snapshot_bytes_max);
  if (!text) return invalid_file(": " + text.error().detail);
  if (std::string_view start = *text; take_byte_order_mark(start) != Encoding::utf8) {
    return invalid_file(":1: is UTF-16, and must be saved as UTF-8");
  }
  const auto replayed = snapshot_.replay(*text);
  const std::string line = std::to_string(replayed.first_skipped);
  if (replayed.skipped > replayed.understood)
    return invalid_file(":" + line + ": is not a snapshot line");
  bytes_ = replayed.bytes;
  if (bytes_ < text->size()) cut_at_ = bytes_;
  Loaded loaded{snapshot_};
  if (replayed.torn) loaded.warning = "the last line is incomplete and was skipped";
  if (replayed.skipped > 0) {
    loaded.warning = "Unrecognized snapshot line " + line + "; " +
                     std::to_string(replayed.skipped) + " lines were skipped in total";
  }
  return loaded;
}

void StateFiles::begin(bool with_thread, std::function<void(const Error&)> on_failure) {
  on_failure_ = std::move(on_failure);
  with_thread_ = with_thread && (!snapshot_path_.empty() || keyring_writer_);
  if (with_thread_) thread_ = own_thread([this] { run(); });
}

void StateFiles::append_snapshot(const std::string& lines) {
  if (snapshot_path_.empty() || lines.empty()) return;
  Lock lock{mutex_};
  queue_lines(lock, lines);
}

void StateFiles::record_read(const serf::Event& event) {
  if (snapshot_path_.empty()) return;
  const std::string line =
      serf::Snapshot::seen_line(serf::Snapshot::Clock::event, serf::MessageKey::of_event(event));
  Lock lock{mutex_};
  if (!finishing_) return queue_lines(lock, line);
  lock.unlock();
  finish();
  lock.lock();
  // A successor may use the file by now, so it must not be compacted.
  failing_ = failing_ || !append_to_file(line);
  has_late_lines_ = true;
}

void StateFiles::queue_lines(Lock& lock, const std::string& lines) {
  snapshot_.replay(lines);
  bytes_ += lines.size();
  rewrite_ = rewrite_ || lines_.size() > waiting_bytes_max;
  if (!rewrite_) lines_ += lines;
  wake(lock);
}

void StateFiles::write_keyring(std::span<const std::vector<std::uint8_t>> keys, Written written) {
  if (!keyring_writer_) return written({});
  Lock lock{mutex_};
  keyring_.assign(keys.begin(), keys.end());
  keyring_written_ = std::move(written);
  wake(lock);
}

void StateFiles::wake(Lock& lock) {
  if (with_thread_) return changed_.notify_one();
  flush_keyring(lock);
  flush_snapshot(lock);
}

void StateFiles::run() {
  Lock lock{mutex_};
  const auto urgent = [&] { return finishing_ || keyring_written_ != nullptr; };
  for (bool last = false; !last;) {
    if (failing_) changed_.wait_for(lock, retry_after, urgent);
    changed_.wait(lock, [&] { return urgent() || rewrite_ || !lines_.empty(); });
    last = finishing_;
    flush_keyring(lock);
    flush_snapshot(lock);
  }
  if (file_) ::fsync(file_.get());
}

void StateFiles::flush_keyring(Lock& lock) {
  const Written written = std::exchange(keyring_written_, nullptr);
  if (!written) return;
  auto keys = std::exchange(keyring_, {});
  lock.unlock();
  const auto outcome = keyring_writer_(keys);
  for (auto& key : keys) wipe(key);
  if (!outcome) on_failure_(outcome.error());
  written(outcome);
  lock.lock();
}

void StateFiles::flush_snapshot(Lock& lock) {
  const bool must_rewrite = std::exchange(rewrite_, false);
  const std::string lines = std::exchange(lines_, {});
  if (!must_rewrite && lines.empty()) return;
  const std::size_t grown_to = bytes_;
  const bool compact =
      must_rewrite || grown_to > std::max(limits::serf_snapshot_compacted_from, 2 * compact_bytes_);
  const std::string text = compact ? snapshot_.text() : std::string{};
  lock.unlock();
  const auto succeeds = [&](const Result<void>& outcome) {
    if (!outcome) on_failure_(outcome.error());
    return outcome.has_value();
  };
  const bool rewritten = compact && succeeds(rewrite_file(text));
  // If compaction fails, appending may still work.
  const bool written = rewritten || (!must_rewrite && succeeds(append_to_file(lines)));
  lock.lock();
  if (rewritten) bytes_ = bytes_ - grown_to + text.size();
  if (compact) compact_bytes_ = bytes_;
  failing_ = !written;
  rewrite_ = rewrite_ || failing_;  // it may end in an incomplete line
}

Result<void> StateFiles::append_to_file(const std::string& lines) {
  const auto cut_at = std::exchange(cut_at_, std::nullopt);
  const bool whole = !cut_at || ::ftruncate(file_.get(), static_cast<off_t>(*cut_at)) == 0;
  if (whole && runtime::write_whole(file_.get(), lines)) return {};
  return Error{Errc::system, snapshot_path_, errno_text()};
}

Result<void> StateFiles::rewrite_file(const std::string& text) {
  cut_at_.reset();
  auto outcome = runtime::replace_file(snapshot_path_, text, snapshot_mode);
  if (outcome && !open_file()) return Error{Errc::system, snapshot_path_, errno_text()};
  return outcome;
}

void StateFiles::finish() {
  {
    const Lock lock{mutex_};
    finishing_ = true;
    changed_.notify_one();
  }
  const Lock lock{thread_mutex_};
  if (thread_.joinable()) thread_.join();
}

}  // namespace gossipod::cluster
