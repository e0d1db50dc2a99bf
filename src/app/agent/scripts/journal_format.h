// The records of the handler journal (docs/wire.md), and the state that they add up to.
#pragma once

#include <gossipod/error.h>
#include <gossipod/serf/types.h>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/services/service_change.h"

namespace gossipod::app::agent {

// The numeric values are part of the file format.
enum class Progress : std::uint8_t { waiting = 0, started = 1, finished = 2 };

struct HandlerProgress {
  std::string command;
  Progress progress = Progress::waiting;

  friend bool operator==(const HandlerProgress&, const HandlerProgress&) = default;
};

// An event or a change of a service, with all handlers that matched it.
struct JournalEntry {
  std::shared_ptr<const serf::Event> event{};  // null if it is a `change`
  ServiceChange change{};
  std::vector<HandlerProgress> handlers{};
};
using JournalEntries = std::map<std::uint64_t, JournalEntry>;  // by event number

// Moves one handler to `progress` from the step before it, and erases an entry that is finished.
// Returns false if there is no such handler.
bool advance_handler(JournalEntries& entries, std::uint64_t number, std::string_view command,
                     Progress progress);

// A whole file, to which the other two records can be appended.
[[nodiscard]] std::string encode_journal(const JournalEntries& entries);
[[nodiscard]] std::string encode_entry(std::uint64_t number, const JournalEntry& entry);
[[nodiscard]] std::string encode_progress(std::uint64_t number, std::string_view command,
                                          Progress progress);

struct DecodedJournal {
  JournalEntries entries{};
  bool truncated = false;   // it ends in bytes that are no complete record
  bool is_private = false;  // only this user can write the file, so its commands are safe to run
};
// Fails if the bytes are not a journal, or one of a later version.
[[nodiscard]] Result<DecodedJournal> decode_journal(std::string_view bytes);

}  // namespace gossipod::app::agent
