// SeedLists: expands `file:PATH` and `exec:COMMAND` into seeds that the library accepts. Blank
// lines, `#` comments, and a byte order mark are ignored; UTF-16 is accepted. A list cannot refer
// to another file or command.
//
// A file is read again when it has changed. A command runs every few minutes, but on every read()
// while the node is alone and for a minute after a member was lost or a list changed. If a list
// cannot be read, it keeps its previous seeds; each distinct error is reported once.
//
// Threads: one. Bounded: the size of a list and the run time of a command.
#pragma once

#include <gossipod/error.h>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/shell_command.h"

namespace gossipod::app {

// Splits an option's value at commas, line ends, and blanks that are not part of a member name
// ("blue 2/10.0.0.1:7946" is one seed). `exec:` takes the rest of the value. An empty value yields
// one empty seed, which join() rejects.
[[nodiscard]] std::vector<std::string> split_seed_list(std::string_view list);
// Splits each value, and treats "file:7946" and "exec:7946" as a host and a port.
[[nodiscard]] std::vector<std::string> split_seed_lists(const std::vector<std::string>& lists);

// The seeds in the text of a file or the output of a command.
[[nodiscard]] Result<std::vector<std::string>> parse_list(std::string_view text);

class SeedLists {
 public:
  using Time = std::chrono::steady_clock::time_point;
  using OnError = std::function<void(const std::string& why)>;
  using Stopped = std::function<bool()>;  // polled while a command runs

  static constexpr std::string_view file_prefix = "file:";
  static constexpr std::string_view exec_prefix = "exec:";
  [[nodiscard]] static bool is_list(std::string_view seed);

  SeedLists(const std::vector<std::string>& given, OnError on_error, Stopped stopped,
            std::shared_ptr<Shell> shell = std::make_shared<Shell>());

  // Reads the lists that are due. Returns true if the seeds changed.
  bool read(Time now, std::size_t members);
  [[nodiscard]] std::vector<std::string> seeds() const;

 private:
  struct Source {
    std::string given;
    std::vector<std::string> seeds;
    std::string version;       // identifies the file contents last read
    std::optional<Time> next;  // when the command runs next
    std::string last_error;
  };
  // Returns nullopt if the source is unchanged or not due.
  [[nodiscard]] std::optional<Result<std::string>> read(Source& source, Time now) const;
  [[nodiscard]] Result<std::string> run(const std::string& command) const;

  const OnError on_error_;
  const Stopped stopped_;
  const std::shared_ptr<Shell> shell_;
  std::vector<Source> sources_;
  std::size_t members_ = 0;
  bool fast_polling_ = true;
  Time fast_polling_until_{};
};

}  // namespace gossipod::app
