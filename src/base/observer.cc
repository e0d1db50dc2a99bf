#include <gossipod/observer.h>

#include "base/text.h"

namespace gossipod::inline v0 {

std::string_view Fact::text(std::string_view name) const {
  for (const auto& [key, value] : fields) {
    if (const auto* held = std::get_if<std::string_view>(&value); held && key == name) return *held;
  }
  return {};
}

std::int64_t Fact::number(std::string_view name) const {
  for (const auto& [key, value] : fields) {
    if (key != name) continue;
    if (const auto* held = std::get_if<std::int64_t>(&value)) return *held;
    if (const auto* held = std::get_if<std::uint64_t>(&value))
      return static_cast<std::int64_t>(*held);
  }
  return 0;
}

std::string to_string(const Fact& fact) {
  std::string out = to_string(fact.level);
  out += ' ';
  out += to_string(fact.id);
  for (const auto& [key, value] : fact.fields) {
    out += ' ';
    append_escaped(out, key);
    out += '=';
    if (const auto* text = std::get_if<std::string_view>(&value)) {
      append_word(out, *text);
    } else if (const auto* natural = std::get_if<std::uint64_t>(&value)) {
      out += std::to_string(*natural);
    } else if (const auto* integer = std::get_if<std::int64_t>(&value)) {
      out += std::to_string(*integer);
    }
  }
  return out;
}

void StderrObserver::on_log_record(const Fact& fact) noexcept {
  if (fact.level >= level_) write_line_to_stderr("gossipod: " + to_string(fact));
}

}  // namespace gossipod::inline v0
