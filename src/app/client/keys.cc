// `gossipod keys`.
#include <unistd.h>

#include <format>

#include "app/client/invocation.h"
#include "app/text/text.h"
#include "runtime/posix/read_file.h"

namespace gossipod::app::client {
namespace {

constexpr std::size_t key_input_bytes_max = 4096;

struct KeyTexts {
  std::string_view started;
  std::string_view done;
  std::string_view failed;
};

std::string key_table(const rpc::KeyResponse& response) {
  const auto primaries = response.primary_keys.value.value_or(rpc::KeyCounts{});
  std::vector<Row> rows;
  for (const auto& [key, count] : response.keys.value_or(rpc::KeyCounts{})) {
    Row& row = rows.emplace_back(Row{key, std::format("[{}/{}]", count, response.nodes)});
    if (primaries.contains(key)) row.push_back(std::format("primary on {}", primaries.at(key)));
  }
  return columns(std::move(rows));
}

void report_messages(const char* label, const rpc::KeyResponse& response) {
  std::vector<Row> rows;
  rows.reserve(response.messages.size());
  for (const auto& [node, message] : response.messages) rows.push_back({label, node, message});
  if (!rows.empty()) fail(columns(std::move(rows)));
}

template <class Request>
int run_key_request(Client& client, const Request& request, const KeyTexts& texts) {
  print_line(std::format("==> {}", texts.started));
  rpc::KeyResponse response;
  const auto outcome = client.call(request, response);
  report_messages(outcome ? "warning:" : "failed:", response);
  if (!outcome) return fail(std::format("\n{}", texts.failed), outcome.error());
  print_line(std::format("==> {}", texts.done));
  if (std::same_as<Request, rpc::ListKeysRequest>) {
    print_line(std::format("\n{}", key_table(response)));
  }
  return 0;
}

// Most of them never return, so they do not block a rotation.
void warn_of_left_members(Client& client) {
  constexpr std::size_t shown_max = 20;
  const auto listed = client.call(rpc::MembersRequest{});
  if (!listed) return;
  std::vector<std::string> names;
  for (const rpc::MemberRecord& member : listed->members) {
    if (member.status == "left") names.push_back(escaped(member.name));
  }
  if (names.empty()) return;
  if (names.size() > shown_max) {
    names[shown_max] = std::format("and {} more", names.size() - shown_max);
    names.resize(shown_max + 1);
  }
  fail(std::format(
      "Warning: configure the current key on these members that have left, before they return: {}",
      join(names)));
}

}  // namespace

int run_keys(Invocation& invocation) {
  std::string install, use, remove;
  bool list = false, force = false;
  Flags& flags = invocation.flags();
  flags.add("install KEY",
            "Install a base64-encoded key on all members; - reads any KEY from stdin", install);
  flags.add("use KEY", "Make a key the primary key, which encrypts messages", use);
  flags.add("force", "With -use or -remove: proceed even if that locks out some members", force);
  flags.add("remove KEY", "Remove a key from all members", remove);
  flags.add("list", "List the keys and how many members have each", list);
  if (const auto code = invocation.parse()) return *code;
  const int actions = !install.empty() + !use.empty() + !remove.empty() + list;
  if (actions == 0) return invocation.usage_error("");
  if (actions > 1) return fail("Only one of -install, -use, -remove, or -list allowed");
  if (force && use.empty() && remove.empty()) return fail("-force requires -use or -remove");

  for (std::string* key : {&install, &use, &remove}) {
    if (*key != "-") continue;
    const auto bytes = runtime::read_file(STDIN_FILENO, key_input_bytes_max);
    const auto text = bytes ? plain_text(*bytes) : bytes;
    if (!text) return fail("Error reading standard input", text.error());
    *key = trimmed(*text);
    if (key->empty()) return fail("Standard input has no key");
  }

  auto client = invocation.connect();
  if (!client) return 1;
  if (!install.empty()) {
    return run_key_request(*client, rpc::InstallKeyRequest{install},
                           {"Installing key on all members...", "Successfully installed key!",
                            "Error installing key"});
  }
  if (!use.empty()) {
    return run_key_request(*client, rpc::UseKeyRequest{use, {force}},
                           {"Changing primary key on all members...",
                            "Successfully changed primary key!", "Error changing primary key"});
  }
  if (!remove.empty()) {
    const int code = run_key_request(
        *client, rpc::RemoveKeyRequest{remove, {force}},
        {"Removing key on all members...", "Successfully removed key!", "Error removing key"});
    if (code == 0) warn_of_left_members(*client);
    return code;
  }
  return run_key_request(
      *client, rpc::ListKeysRequest{},
      {"Asking all members for installed keys...", "Keys gathered, listing cluster keys...",
       "Failed to gather member keys"});
}

}  // namespace gossipod::app::client
