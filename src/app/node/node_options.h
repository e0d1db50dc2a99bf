// The options of `gossipod node`: declared, and turned into a checked configuration.
#pragma once

#include <gossipod/config.h>
#include <gossipod/observer.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/options/cli_fwd.h"
#include "base/option_table.h"

namespace gossipod::app {

struct NodeOptions {
  Config config;
  std::vector<std::string> seeds;
  std::uint32_t wait_for = 0;  // members
  Fact::Level log = Fact::Level::warning;
  bool trace = false;
  bool json = false;
  std::vector<std::string> warnings;
};

// What was typed. Must outlive the parsing by the App it is declared in.
class NodeArguments {
 public:
  void declare(CLI::App& app);
  // The field of an error is the option to blame, as it is typed: "--key".
  [[nodiscard]] Result<NodeOptions> options() const;
  // Whether the library option of this name was given.
  [[nodiscard]] bool has(std::string_view option) const;

 private:
  void declare_option(CLI::App& app, const options::Option& option);

  std::vector<std::pair<const options::Option*, std::string>> given_;
  std::string log_ = "warning";
  std::vector<std::string> seeds_, keys_, key_files_, allowed_;
  std::uint32_t wait_for_ = 0;
  bool no_compression_ = false;
  bool trace_ = false;
  bool json_ = false;
};

}  // namespace gossipod::app
