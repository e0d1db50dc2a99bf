#include "base/option_table.h"

#include <algorithm>
#include <array>
#include <optional>
#include <type_traits>

#include "base/long_timeouts.h"
#include "base/text.h"
#include "base/transport_config.h"

namespace gossipod::options {
namespace {

using namespace std::chrono_literals;
using options::read_value;

// The names of an enumeration's values, in the order of their numbers.
template <class T>
constexpr std::array<const char*, 0> choices_of{};
template <>
constexpr std::array choices_of<NetworkType>{"local", "lan", "wan"};
template <>
constexpr std::array choices_of<Level>{"basic", "infection", "suspicion"};
template <>
constexpr std::array choices_of<ProbeOrder>{"round_robin", "random"};
template <>
constexpr std::array choices_of<OwnDeath>{"refute", "leave"};
template <>
constexpr std::array choices_of<Body>{"automatic", "asio", "io_uring"};
template <>
constexpr std::array choices_of<PacketTransport> = transport_names;

template <class T>
std::optional<T> read_value(std::string_view text) requires std::is_enum_v<T> {
  // "auto" and "round-robin" are the command line's spellings.
  std::string name{trimmed(text) == "auto" ? "automatic" : trimmed(text)};
  std::ranges::replace(name, '-', '_');
  const auto found = std::ranges::find(choices_of<T>, name);
  if (found != choices_of<T>.end()) return static_cast<T>(found - choices_of<T>.begin());
  return std::nullopt;
}

template <class T>
std::string to_value_text(const T& value) {
  if constexpr (std::is_same_v<T, std::string>) {
    return value;
  } else if constexpr (kind_of<T> == Kind::flag) {
    return value ? "on" : "off";
  } else if constexpr (kind_of<T> == Kind::time) {
    return to_text(value);
  } else if constexpr (kind_of<T> == Kind::choice) {
    return choices_of<T>[static_cast<std::size_t>(value)];
  } else if constexpr (kind_of<T> == Kind::number) {
    return std::to_string(value);
  } else if constexpr (requires { value.has_value(); }) {
    return value ? to_value_text(*value) : "";
  } else if constexpr (requires { value.front(); }) {
    std::string list;
    for (const auto& item : value) list += (list.empty() ? "" : ",") + to_value_text(item);
    return list;
  } else {
    return to_string(value);
  }
}

template <class T>
using Setter = ConfigBuilder& (ConfigBuilder::*)(T);
using VersionsSetter = decltype(&ConfigBuilder::with_delegate_versions);

template <class T>
bool call_setter(ConfigBuilder& builder, Setter<T> setter, const Value& value) {
  const auto parsed = std::visit([](auto given) { return read_value<T>(given); }, value);
  if (parsed) (builder.*setter)(*parsed);
  return parsed.has_value();
}

// "2:5:5", or the same with commas or spaces.
bool call_setter(ConfigBuilder& builder, VersionsSetter setter, const Value& value) {
  if (!std::holds_alternative<std::string_view>(value)) return false;
  std::string_view rest = trimmed(std::get<std::string_view>(value));
  std::array<std::uint8_t, 3> versions{};
  for (std::uint8_t& version : versions) {
    const std::size_t end = &version == &versions.back() ? rest.size() : rest.find_first_of(":, ");
    const auto number = read_value<std::uint8_t>(rest.substr(0, end));
    if (end == std::string_view::npos || !number) return false;
    version = *number;
    rest = trimmed(rest.substr(std::min(end + 1, rest.size())));
  }
  (builder.*setter)(versions[0], versions[1], versions[2]);
  return true;
}

// Selects the text overload of with_key, and any other setter as it is.
constexpr auto by_text(Setter<std::string_view> setter) { return setter; }
constexpr auto by_text(auto setter) { return setter; }

template <class T>
T parameter_of(Setter<T>);
[[maybe_unused]] std::string_view parameter_of(VersionsSetter) { return {}; }

template <auto setter>
constexpr Option row(const char* name, const char* heading, Range range, const char* help,
                     std::string (*show)(const Config&)) {
  using T = decltype(parameter_of(setter));
  const auto parse = [](ConfigBuilder& builder, const Value& value) {
    return call_setter(builder, setter, value);
  };
  return {name, kind_of<T>, heading, range, help, choices_of<T>, parse, show};
}

#define DERIVED(name, heading, range, help, value) \
  row<by_text(&ConfigBuilder::with_##name)>(       \
      #name, group::heading, range, help,          \
      []([[maybe_unused]] const Config& config) { return to_value_text(value); }),
#define CUSTOM                             DERIVED
#define FIELD(field, ...)                  DERIVED(__VA_ARGS__, config.field)
constexpr std::array option_rows{
#include "base/option_list.inc"
};

std::string expected_value(const Option& option) {
  if (option.kind == Kind::flag) return "true or false (on or off)";
  if (option.kind == Kind::time) return "a duration such as 200ms or 1.5s";
  if (option.kind == Kind::number) return "a number from " + option.range_text();
  if (option.kind == Kind::choice) return option.range_text();
  const bool versions = std::string_view{option.name} == "delegate_versions";
  return versions ? "MIN:MAX:CURRENT, each from 0 to 255, such as 2:5:5" : "text";
}

// A value that is long or unprintable is not repeated: it may be a key.
std::string shown_value(const Value& value) {
  if (const auto* number = std::get_if<std::int64_t>(&value)) return std::to_string(*number);
  const auto text = std::get<std::string_view>(value);
  const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
  return plain && text.size() < 24 ? quote(text) : "the value";
}

}  // namespace

const char* name_of(Kind kind) {
  return std::array{"text", "number", "flag", "time", "choice"}[static_cast<std::size_t>(kind)];
}

Result<void> Option::set(ConfigBuilder& builder, const Value& value) const {
  ConfigBuilder alone;
  if (!parse(alone.with_name("a"), value)) {
    return Error{Errc::invalid_config, name,
                 shown_value(value) + ": must be " + expected_value(*this)};
  }
  if (const auto built = alone.build(); !built && built.error().field == name) return built.error();
  parse(builder, value);
  return {};
}

std::string Option::default_text() const {
  const auto value_for = [&](NetworkType type) {
    Config config = *ConfigBuilder{}.with_name("a").with_network_type(type).build();
    config.name.clear();
    return show(config);
  };
  const std::string lan = value_for(NetworkType::lan);
  std::string text = lan;
  for (const NetworkType type : {NetworkType::local, NetworkType::wan}) {
    if (value_for(type) != lan) text += "; " + to_value_text(type) + ": " + value_for(type);
  }
  return text;
}

std::string Range::text(bool of_time) const {
  const auto bound = [&](std::int64_t number) {
    return of_time ? to_text(Duration{number}) : std::to_string(number);
  };
  return most == 0 ? "" : (or_zero ? "0, or " : "") + bound(least) + " to " + bound(most);
}

std::string Option::range_text() const {
  std::string text = range.text(kind == Kind::time);
  if (kind == Kind::text && !text.empty()) return "up to " + std::to_string(range.most) + " bytes";
  for (const char* const& choice : choices) {
    text += (text.empty() ? "" : &choice == &choices.back() ? " or " : ", ") + std::string{choice};
  }
  return text;
}

std::span<const Option> all() { return option_rows; }

const Option* find(std::string_view name) {
  for (const Option& option : option_rows) {
    if (name == option.name) return &option;
  }
  return nullptr;
}

}  // namespace gossipod::options
