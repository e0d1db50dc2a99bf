// Flags: a command line as Serf reads it. One dash or two, `-name value` or `-name=value`; a switch
// takes a value only by `=`; the first word that is no flag, or `--`, ends the flags.
#pragma once

#include <gossipod/error.h>
#include <gossipod/serf/types.h>
#include <gossipod/time.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

class Flags {
 public:
  // False: it is no such value.
  using Setter = std::function<bool(const std::string& value)>;

  struct Parsed {
    bool help = false;  // -h or -help; what follows was not read
    std::vector<std::string> arguments{};
  };

  // "join [options] ADDRESS...", and a sentence.
  Flags(std::string usage, std::string summary);

  // `flag` is "node NAME", or "replay" for a switch, whose setter gets "true" or "false". The
  // shells complete a FILE, a DIR and {one,two}. Targets are borrowed.
  void add(std::string_view flag, std::string help, Setter set);
  void add(std::string_view flag, std::string help, bool& target);
  void add(std::string_view flag, std::string help, std::string& target);
  void add(std::string_view flag, std::string help, std::vector<std::string>& target);
  void add(std::string_view flag, std::string help, std::int64_t& target);
  void add(std::string_view flag, std::string help, Duration& target);

  // The words behind the command's name. invalid_config: the detail is Serf's complaint.
  [[nodiscard]] Result<Parsed> parse(std::span<const std::string> words) const;
  // Ends with a newline. tools/command_files.py reads it.
  [[nodiscard]] std::string help() const;

 private:
  struct Flag {
    std::string name;
    std::string value_name;  // empty: a switch
    std::string help;
    Setter set;
  };

  std::string usage_;
  std::string summary_;
  std::vector<Flag> flags_;
};

// "1m30s", "1.5h", "-2ms", "0".
[[nodiscard]] std::optional<Duration> parse_go_duration(std::string_view text);

// Each "key=value"; the later wins. invalid_config: "Invalid tag: 'foo'".
[[nodiscard]] Result<serf::Tags> parse_tags(std::span<const std::string> pairs);

}  // namespace gossipod::app
