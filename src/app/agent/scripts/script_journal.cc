#include "app/agent/scripts/script_journal.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <format>
#include <limits>
#include <system_error>
#include <utility>

#include "app/agent/config/default_paths.h"
#include "app/os/state_folder.h"
#include "runtime/posix/read_file.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {
namespace {

constexpr unsigned journal_mode = 0600;  // it holds payloads
constexpr std::size_t journal_compacted_from = 1 << 20;
constexpr std::chrono::seconds journal_retry_interval{5};

std::size_t header_bytes() { return encode_journal({}).size(); }
std::string journal_errno() { return std::generic_category().message(errno); }

// A running agent has a write lock on its journal. It is independent of lock_file().
bool is_in_use(const std::string& path) {
  const runtime::Fd file{::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC)};
  struct flock lock{};
  lock.l_type = F_RDLCK;
  return fcntl(file.get(), F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

}  // namespace

Result<DecodedJournal> ScriptJournal::read(const Settings& settings, const std::string& kind) {
  const std::string path = optional_state_path(settings, kind);
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) return DecodedJournal{};
  const auto refusal = [&](const std::string& reason) {
    return Error{Errc::invalid_config, "",
                 std::format("Error reading '{}': {}. Deleting the file discards the events that "
                             "wait for handlers",
                             path, reason)};
  };
  if (!S_ISREG(status.st_mode)) return refusal("it is not a regular file");
  const runtime::Fd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  if (!file) {
    const std::string reason = journal_errno();
    if (std::cmp_equal(status.st_size, header_bytes())) return DecodedJournal{};
    return refusal(reason);
  }
  const auto bytes = runtime::read_file(file.get(), std::numeric_limits<ssize_t>::max());
  if (!bytes) return refusal(bytes.error().detail);
  auto journal = decode_journal(*bytes);
  if (!journal) return refusal(journal.error().detail);
  if (is_in_use(path)) return DecodedJournal{};
  journal->is_private = fstat(file.get(), &status) == 0 && status.st_uid == geteuid() &&
                        (status.st_mode & (S_IWGRP | S_IWOTH)) == 0;
  return journal;
}

void ScriptJournal::open(const Settings& settings, JournalEntries entries,
                         const std::string& kind) {
  path_ = optional_state_path(settings, kind);
  if (path_.empty()) return;
  state_ = State::storing;
  entries_ = std::move(entries);
  // read() accepts an unreadable file only if it has no entries, as after a trial run as root.
  if (access(path_.c_str(), R_OK) != 0 && errno == EACCES) unlink(path_.c_str());
  if (!settings.event_handlers.empty() || access(path_.c_str(), F_OK) == 0) rewrite();
}

void ScriptJournal::add(std::uint64_t number, JournalEntry entry) {
  if (state_ == State::unused || state_ == State::taken_over) return;
  append(encode_entry(number, entries_[number] = std::move(entry)));
  if (state_ == State::taken_over) entries_.erase(number);  // the new agent does not have it
}

bool ScriptJournal::on_start(const ScriptJob& job) {
  if (!advance(job, Progress::started)) return true;
  sync();  // the handler may reset the host
  return state_ != State::taken_over;
}

void ScriptJournal::on_finish(const ScriptJob& job) { advance(job, Progress::finished); }

void ScriptJournal::cancel(const ScriptJob& job) {
  if (advance(job, Progress::started)) on_finish(job);
}

void ScriptJournal::flush() {
  if (state_ == State::failing || state_ == State::waiting) rewrite();
  sync();
}

// Returns false if the job is not stored.
bool ScriptJournal::advance(const ScriptJob& job, Progress progress) {
  std::string records;
  const auto advance_one = [&](std::uint64_t number) {
    if (advance_handler(entries_, number, job.command, progress))
      records += encode_progress(number, job.command, progress);
  };
  advance_one(job.event_number);
  std::ranges::for_each(job.merged_numbers, advance_one);
  if (!records.empty()) append(records);
  return !records.empty();
}

// `entries_` already reflects the records.
void ScriptJournal::append(const std::string& records) {
  if (state_ == State::waiting) return rewrite();
  if (state_ == State::failing && std::chrono::steady_clock::now() >= retry_at_) return rewrite();
  if (state_ != State::storing) return;
  const auto lock = lock_file(path_);  // a new agent holds it until it has replaced the file
  struct stat named {};
  struct stat opened {};
  if (!file_ || stat(path_.c_str(), &named) != 0) return rewrite();
  if (fstat(file_.get(), &opened) == 0 && opened.st_ino != named.st_ino) {
    state_ = State::taken_over;
    return log_.warn(std::format("agent: Another agent has taken over the events in '{}'", path_));
  }
  bytes_ += records.size();
  if (bytes_ > std::max(journal_compacted_from, 2 * rewritten_bytes_)) return rewrite();
  if (entries_.empty()) bytes_ = rewritten_bytes_ = header_bytes();
  const bool written = entries_.empty()
                           ? ftruncate(file_.get(), static_cast<off_t>(header_bytes())) == 0
                           : runtime::write_whole(file_.get(), records);
  if (!written) fail(journal_errno());
}

void ScriptJournal::set_owned(bool is_owned) {
  is_owned_ = is_owned;
  struct flock lock{};
  lock.l_type = is_owned ? F_WRLCK : F_UNLCK;
  fcntl(file_.get(), F_OFD_SETLK, &lock);
}

void ScriptJournal::rewrite() {
  file_ = {};
  struct stat other{};
  const bool has_others_events = state_ == State::waiting && stat(path_.c_str(), &other) == 0 &&
                                 std::cmp_greater(other.st_size, header_bytes());
  if (has_others_events || is_in_use(path_)) {
    if (std::exchange(state_, State::waiting) == State::waiting) return;
    return log_.warn(std::format("agent: Another agent uses '{}', so this one does not", path_));
  }
  const std::string bytes = encode_journal(entries_);
  create_folder_of(path_);
  chmod(path_.c_str(), journal_mode);  // an existing file would keep its mode
  const auto written = runtime::replace_file(path_, bytes, journal_mode);
  if (!written) return fail(written.error().detail);
  file_ = runtime::Fd{::open(path_.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC)};
  if (!file_) return fail(journal_errno());
  set_owned(is_owned_);
  bytes_ = rewritten_bytes_ = bytes.size();
  if (std::exchange(state_, State::storing) != State::storing)
    log_.info(std::format("agent: Storing events in '{}' again", path_));
}

void ScriptJournal::sync() {
  if (is_storing() && file_ && fsync(file_.get()) != 0) fail(journal_errno());
}

void ScriptJournal::fail(const std::string& reason) {
  retry_at_ = std::chrono::steady_clock::now() + journal_retry_interval;
  // An outdated file would repeat events after a restart. Emptying it needs no free space.
  std::error_code ignored;
  std::filesystem::resize_file(path_, 0, ignored);
  if (std::exchange(state_, State::failing) == State::failing) return;
  log_.error(
      std::format("agent: Cannot store events in '{}', so a restart can lose or repeat them: {}",
                  path_, reason));
}

}  // namespace gossipod::app::agent
