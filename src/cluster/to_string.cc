#include <gossipod/to_string.h>

#include <string_view>

#include "base/text.h"

namespace gossipod::inline v0 {
namespace {

void append_who(std::string& out, std::string_view name, const Endpoint& endpoint) {
  append_word(out, name);
  out += ' ';
  out += to_string(endpoint);
}

void append_field(std::string& out, std::string_view key, std::string_view value) {
  out += ' ';
  out += key;
  out += '=';
  append_word(out, value);
}

std::string who_and_state(std::string_view name, const Endpoint& endpoint, MemberState state) {
  std::string out;
  append_who(out, name, endpoint);
  out += ' ';
  out += to_string(state);
  return out;
}

}  // namespace

std::string to_string(const Member& member) {
  return who_and_state(member.name, member.endpoint, member.state);
}

std::string to_string(const MemberEntry& member) {
  return who_and_state(member.name(), member.endpoint(), member.state());
}

std::string to_string(const Event& event) {
  std::string out = to_string(event.kind);
  if (event.kind == Event::Kind::message) {
    append_field(out, "from", to_string(event.from));
    append_field(out, "bytes", std::to_string(event.data.size()));
    append_field(out, "data", event.data);
    return out;
  }
  out += ' ';
  append_who(out, event.member.name, event.member.endpoint);
  if (event.kind == Event::Kind::conflict) append_field(out, "other", to_string(event.other));
  if (event.kind == Event::Kind::refuted) {
    append_field(out, "incarnation", std::to_string(event.member.incarnation.value()));
  }
  if (event.kind == Event::Kind::state_changed) {
    const std::optional<State>& map = event.state.after;
    append_field(out, "keys", map ? std::to_string(map->size()) : "absent");
  }
  if (event.cause != Cause::unknown) append_field(out, "cause", to_string(event.cause));
  if (!event.by.empty()) append_field(out, "by", event.by);
  if (!event.accuser.empty()) append_field(out, "accuser", event.accuser);
  if (event.confirmations > 0) {
    append_field(out, "confirmations", std::to_string(event.confirmations));
  }
  if (event.evidence != Evidence::none) append_field(out, "evidence", to_string(event.evidence));
  return out;
}

}  // namespace gossipod::inline v0
