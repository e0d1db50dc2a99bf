// Parses a command line as Serf does. Flags take one dash or two, as `-name value` or
// `-name=value`. A switch takes a value only after `=`. The first other word, or `--`, ends them.
#pragma once

#include <gossipod/error.h>
#include <gossipod/serf/types.h>
#include <gossipod/time.h>

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

class Flags {
 public:
  // Returns false for an invalid value.
  using Setter = std::function<bool(const std::string& value)>;

  struct Parsed {
    bool help = false;      // -h or -help; later words were not parsed
    bool help_all = false;  // -help-all, which also sets `help`
    std::vector<std::string> arguments{};
  };

  // `usage` is, for example, "join [options] ADDRESS...".
  Flags(std::string usage, std::string summary);

  // Sets the heading in help() for the flags that are added next.
  void begin_group(std::string_view heading) { group_ = heading; }

  // `flag` is "node NAME", or "replay" for a switch, whose setter gets "true" or "false". The
  // shells complete a FILE, a DIR and {one,two}. Targets are borrowed.
  void add(std::string_view flag, std::string help, Setter set);
  void add(std::string_view flag, std::string help, bool& target);
  void add(std::string_view flag, std::string help, std::string& target);
  void add(std::string_view flag, std::string help, std::vector<std::string>& target);
  void add(std::string_view flag, std::string help, std::int64_t& target);
  void add(std::string_view flag, std::string help, Duration& target);

  // Adds -help-all, for a command whose -help shows only some of the flags.
  void add_help_all();

  // `words` follow the subcommand. Fails with invalid_config and Serf's error text.
  [[nodiscard]] Result<Parsed> parse(std::span<const std::string> words) const;
  // True if parse() would accept the name in `word`, such as "--name=value".
  [[nodiscard]] bool knows(std::string_view word) const;
  // Shows the flags that `only` names, or all flags if it is empty.
  [[nodiscard]] std::string help(std::span<const std::string_view> only = {}) const;

 private:
  struct Flag {
    std::string name;
    std::string value_name;  // empty: a switch
    std::string help;
    Setter set;
    std::string group;
  };

  std::string usage_;
  std::string summary_;
  std::string group_ = "Options";
  std::vector<Flag> flags_;
};

// Each pair is "key=value", and later pairs override earlier ones.
[[nodiscard]] Result<serf::Tags> parse_tags(std::span<const std::string> pairs);
// The same, but a pair cannot replace an earlier one.
[[nodiscard]] Result<serf::Tags> parse_tag_filters(std::span<const std::string> pairs);

}  // namespace gossipod::app
