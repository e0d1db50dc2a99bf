// SeedLists: seeds of the command that are kept elsewhere, `file:PATH` and `exec:COMMAND`, beside
// those that the library knows. A list has one seed a line; blank lines, `#` and what follows it,
// Windows' line ends and a byte order mark are passed over.
//
// A file is looked at each time, and read when it has changed. A command is run every few minutes;
// each time while nobody else is known, and for a minute after members were lost or a list has
// changed. What cannot be read is told, and again when the reason changes; the list stays as it
// was.
//
// Threads: one. Bounded: a list's bytes, a command's time.
#pragma once

#include <gossipod/error.h>

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

// The seeds of one list.
[[nodiscard]] std::vector<std::string> parse_list(std::string_view text);

class SeedLists {
 public:
  using Time = std::chrono::steady_clock::time_point;
  using Complain = std::function<void(const std::string& why)>;
  using Stopped = std::function<bool()>;  // asked while a command runs

  static constexpr std::string_view file_prefix = "file:";
  static constexpr std::string_view exec_prefix = "exec:";
  // True: that is a list, and no seed.
  [[nodiscard]] static bool is_list(std::string_view seed);

  SeedLists(const std::vector<std::string>& given, Complain complain, Stopped stopped);

  // Reads what is due. True: the seeds are others than before.
  bool read(Time now, std::size_t members);
  [[nodiscard]] std::vector<std::string> seeds() const;

 private:
  struct Source {
    std::string given;
    std::vector<std::string> seeds;
    std::string version;       // of the file that was read
    std::optional<Time> next;  // of a command
    std::string complaint;     // the last one
  };
  // Nothing: it need not be read.
  [[nodiscard]] std::optional<Result<std::string>> read(Source& source, Time now) const;
  [[nodiscard]] Result<std::string> run(const std::string& command) const;

  const Complain complain_;
  const Stopped stopped_;
  std::vector<Source> sources_;
  std::size_t members_ = 0;
  bool hurried_ = true;
  Time calm_at_{};
};

}  // namespace gossipod::app
