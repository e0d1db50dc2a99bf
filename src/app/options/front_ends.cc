#include "app/options/front_ends.h"

#include <algorithm>
#include <array>
#include <format>
#include <span>

#include "app/text/text.h"

namespace gossipod::app {
namespace {

struct Exception {
  std::string_view option;
  std::string_view name;
  std::string_view omitted_because{};
};

constexpr auto node_exceptions = std::to_array<Exception>({
    {"addr", "", "use `--bind`"},
    {"port", "", "use `--bind`"},
    {"metadata", "meta"},
    {"network_type", "profile"},
    {"protocol_version", "protocol"},
    {"delegate_versions", "delegate-protocol"},
    {"buddy_system", "buddy"},
    {"allowed", "cidr"},
    {"io_backend", "transport"},
});

constexpr auto agent_exceptions = std::to_array<Exception>({
    {"addr", "", "use `bind`"},
    {"port", "", "use `bind`"},
    {"metadata", "", "use `tags`"},
    {"delegate_versions", "", "use `protocol`"},
    {"name", "node_name"},
    {"network_type", "profile"},
    {"key", "encrypt_key"},
    {"compression", "enable_compression"},
});

Spelling spelling_in(std::span<const Exception> exceptions, std::string_view option) {
  const auto found = std::ranges::find(exceptions, option, &Exception::option);
  if (found == exceptions.end()) return {std::string{option}, {}};
  return {std::string{found->name}, found->omitted_because};
}

}  // namespace

Spelling node_flag_of(const options::Option& option) {
  const Spelling spelling = spelling_in(node_exceptions, option.name);
  return {dashed(spelling.name), spelling.omitted_because};
}

Spelling agent_key_of(const options::Option& option) {
  return spelling_in(agent_exceptions, option.name);
}

std::string dashed(std::string_view key) {
  std::string flag{key};
  std::ranges::replace_if(
      flag, [](char c) { return c == '_' || c == '.'; }, '-');
  return flag;
}

std::string value_name(const options::Option& option) {
  if (option.kind == options::Kind::flag) return "{on,off}";
  if (option.choices.empty()) return upper_case(name_of(option.kind));
  return std::format("{{{}}}", join(option.choices, ","));
}

}  // namespace gossipod::app
