// ScriptJournal: stores the events that handlers have yet to process. No member replays them,
// because the agent has read them.
//
// Each change is appended at once, and so survives SIGKILL.
//
// Threads: the io_context's.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"
#include "app/agent/scripts/journal_format.h"
#include "app/agent/scripts/script_queue.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::agent {

class ScriptJournal {
 public:
  // Changes nothing. A missing file has no entries.
  [[nodiscard]] static Result<DecodedJournal> read(const Settings& settings,
                                                   const std::string& kind = "handlers");

  explicit ScriptJournal(Log& log) : log_{log} {}

  // Replaces the file and claims it. Without handlers, a missing one waits for the first entry.
  void open(const Settings& settings, JournalEntries entries, const std::string& kind = "handlers");
  // False if there is no place for the file, and while it cannot be written.
  [[nodiscard]] bool is_storing() const { return state_ == State::storing; }
  [[nodiscard]] bool is_taken_over() const { return state_ == State::taken_over; }
  [[nodiscard]] const JournalEntries& entries() const { return entries_; }

  void add(std::uint64_t number, JournalEntry entry);
  // Returns false if the job must not run, because a new agent has taken it over. That agent can
  // start while this one still waits for its handlers.
  [[nodiscard]] bool on_start(const ScriptJob& job);
  void on_finish(const ScriptJob& job);
  // Records a waiting job as finished, without a sync.
  void cancel(const ScriptJob& job);
  // Makes everything durable, with a last attempt if the file could not be written.
  void flush();
  void set_owned(bool is_owned);  // false lets a new agent take the file over

 private:
  enum class State : std::uint8_t { unused, waiting, storing, failing, taken_over };

  bool advance(const ScriptJob& job, Progress progress);
  void append(const std::string& records);
  void rewrite();
  void sync();
  void fail(const std::string& reason);

  Log& log_;
  std::string path_;
  State state_ = State::unused;
  runtime::Fd file_;
  bool is_owned_ = true;
  JournalEntries entries_;
  std::size_t bytes_ = 0;
  std::size_t rewritten_bytes_ = 0;
  std::chrono::steady_clock::time_point retry_at_{};  // while failing
};

}  // namespace gossipod::app::agent
