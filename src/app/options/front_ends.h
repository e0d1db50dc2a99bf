// How the library's options appear on the command line. By default an option is the flag
// --option-name of node and run, and the setting option_name of the agent.
#pragma once

#include <string>
#include <string_view>

#include "base/option_table.h"

namespace gossipod::app {

struct Spelling {
  std::string name;                  // empty: the front end does not offer the option
  std::string_view omitted_because;  // set only if `name` is empty
};

[[nodiscard]] Spelling node_flag_of(const options::Option& option);  // without the leading dashes
[[nodiscard]] Spelling agent_key_of(const options::Option& option);

// "retry_join" and "mdns.interface" become "retry-join" and "mdns-interface".
[[nodiscard]] std::string dashed(std::string_view key);

// The placeholder for the option's value in --help: "TIME", "{on,off}".
[[nodiscard]] std::string value_name(const options::Option& option);

}  // namespace gossipod::app
