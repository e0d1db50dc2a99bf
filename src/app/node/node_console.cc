#include "app/node/node_console.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <utility>

#include "app/node/node_start.h"
#include "app/text/text.h"
#include "app/text/words.h"
#include "base/key_text.h"

namespace gossipod::app {
namespace {

constexpr Duration patience = std::chrono::seconds{10};
constexpr Duration leave_patience = std::chrono::seconds{5};

}  // namespace

void NodeConsole::print_ready() { output_.write(presenter_.ready(node_.local_member())); }

void NodeConsole::join(std::vector<std::string> seeds, std::function<void()> on_misconfigured) {
  auto work = [&node = node_, &presenter = presenter_, &output = output_, seeds = std::move(seeds),
               on_misconfigured = std::move(on_misconfigured)] {
    const auto report = node.join(seeds, patience);
    output.write(presenter.joined(report));
    if (on_misconfigured && is_misconfigured(report)) on_misconfigured();
  };
  if (jobs_ != nullptr) {
    jobs_->run(std::move(work));
  } else {
    work();
  }
}

void NodeConsole::leave() { output_.write(presenter_.left(node_.leave(leave_patience))); }

void NodeConsole::fail(std::string_view command, std::string_view why) {
  output_.write(presenter_.failed(command, why));
}

// Quotes may also be letters of a name, as it is. Whoever there is, is meant.
bool NodeConsole::means_quotes(const std::string& quoted, std::string_view literal) const {
  const Members members = node_.members();
  return members.find(quoted) != nullptr || members.find(literal) == nullptr;
}

NodeConsole::Addressed NodeConsole::first_word(std::string_view arguments) const {
  const auto [word, rest] = split_word(arguments);
  if (auto quoted = split_quoted(arguments); quoted && means_quotes(quoted->first, word)) {
    return {std::move(quoted->first), quoted->second};
  }
  return {std::string{word}, rest};
}

std::string NodeConsole::whole(std::string_view arguments) const {
  auto quoted = split_quoted(arguments);
  if (quoted && quoted->second.empty() && means_quotes(quoted->first, arguments)) {
    return std::move(quoted->first);
  }
  return std::string{arguments};
}

void NodeConsole::send(std::string_view arguments, bool reliable) {
  const auto [member, data] = first_word(arguments);
  output_.write(presenter_.sent(reliable ? node_.send_reliable(member, data, patience)
                                         : node_.send(member, data)));
}

void NodeConsole::send_size(std::string_view arguments) {
  const auto [member, digits] = first_word(arguments);
  const auto size = parse_number<std::size_t>(digits);
  if (!size) return fail("send-size", "expected NODE BYTES, where BYTES is a number");
  if (*size > limits::user_message_max)
    return fail("send-size", "BYTES exceeds the message size limit");
  const std::string data(*size, '\0');
  output_.write(presenter_.sent(node_.send_reliable(member, data, patience)));
}

void NodeConsole::broadcast(std::string_view data) {
  output_.write(presenter_.sent(node_.broadcast(data)));
}

void NodeConsole::set_metadata(std::string_view metadata) {
  // Success is told by the event `update`, like any other member's.
  const auto result = node_.set_metadata(metadata, patience);
  if (!result) fail("meta", to_string(result.error()));
}

void NodeConsole::ping(std::string_view member) {
  output_.write(presenter_.pinged(member, node_.ping(member)));
}

void NodeConsole::remove(std::string_view member) {
  output_.write(presenter_.removed(member, node_.remove(member)));
}

void NodeConsole::change_key(std::string_view command, std::string_view text) {
  const auto key = key_from_text(text);
  if (!key) return fail(command, to_string(key.error()));
  const auto result = command == "key-add"   ? node_.add_key(*key)
                      : command == "key-use" ? node_.use_key(*key)
                                             : node_.remove_key(*key);
  if (!result) return fail(command, to_string(result.error()));
  print_keys();
}

void NodeConsole::print_keys() { output_.write(presenter_.keys(node_.keys())); }

void NodeConsole::print_members() {
  const Members snapshot = node_.members();
  std::vector<Member> members;
  for (const MemberEntry& entry : snapshot.everyone()) members.push_back(entry.copy());
  std::sort(members.begin(), members.end(),
            [](const Member& a, const Member& b) { return a.name < b.name; });
  output_.write(presenter_.members(members));
}

// Success is reported by the event `state_changed`.
void NodeConsole::change_state(std::string_view command, std::string_view arguments) {
  const auto [word, rest] = split_word(arguments);
  const auto [key, value] = split_quoted(arguments).value_or(std::pair{std::string{word}, rest});
  const bool sets = command == "state-set";
  if (!sets && !value.empty()) return fail(command, "expected one KEY; quote a key with spaces");
  const auto result = sets ? node_.set_state(key, value) : node_.erase_state(key);
  if (!result) fail(command, to_string(result.error()));
}

void NodeConsole::print_state(std::string_view arguments) {
  const std::string self = node_.local_member().name;
  const std::string member = arguments.empty() ? self : whole(arguments);
  if (const auto state = node_.state(member)) {
    output_.write(presenter_.state(member, *state));
  } else {
    fail("state", node_.state(self) ? "this node holds no map for that member"
                                    : "this node holds no maps; it needs --state");
  }
}

bool NodeConsole::obey(std::string_view line) {
  const auto [command, arguments] = split_word(line);
  if (command.empty()) return true;
  if (command == "members") {
    print_members();
  } else if (command == "join") {
    join(list_items(arguments));
  } else if (command == "send") {
    send(arguments, false);
  } else if (command == "send-reliable") {
    send(arguments, true);
  } else if (command == "send-size") {
    send_size(arguments);
  } else if (command == "broadcast") {
    broadcast(arguments);
  } else if (command == "meta") {
    set_metadata(arguments);
  } else if (command == "ping") {
    ping(whole(arguments));
  } else if (command == "remove") {
    remove(whole(arguments));
  } else if (command == "key-add" || command == "key-use" || command == "key-remove") {
    change_key(command, arguments);
  } else if (command == "keys") {
    print_keys();
  } else if (command == "state") {
    print_state(arguments);
  } else if (command == "state-set" || command == "state-erase") {
    change_state(command, arguments);
  } else if (command == "stats") {
    output_.write(presenter_.stats(node_.stats()));
  } else if (command == "leave") {
    leave();
  } else if (command == "quit") {
    leave();
    return false;
  } else {
    // A key by itself is not repeated.
    fail(key_from_text(command) ? "" : command,
         "no such command; use one of: members, join ADDR..., send NODE TEXT, send-reliable NODE "
         "TEXT, send-size NODE BYTES, broadcast TEXT, meta TEXT, ping NODE, remove NODE, keys, "
         "key-add KEY, key-use KEY, key-remove KEY, state [NODE], state-set KEY TEXT, "
         "state-erase KEY, stats, leave, quit");
  }
  return true;
}

}  // namespace gossipod::app
