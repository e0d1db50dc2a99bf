#include "app/client/invocation.h"

#include <cstdlib>
#include <format>
#include <utility>

#include "base/text.h"

namespace gossipod::app::client {
namespace {

std::optional<std::string> nonempty_variable(const char* name) {
  const char* const value = std::getenv(name);
  if (value == nullptr || *value == '\0') return std::nullopt;
  return value;
}

}  // namespace

Invocation::Invocation(Flags flags, std::span<const std::string> words)
    : flags_{std::move(flags)},
      words_{words},
      address_{nonempty_variable("SERF_RPC_ADDR")},
      token_{nonempty_variable("SERF_RPC_AUTH").value_or("")} {}

void Invocation::add_format_flag() {
  flags_.add("format {text,json}", "Output format (default: text)", format_);
}

void Invocation::add_connection_flags() {
  flags_.add(
      "rpc-addr ADDRESS",
      "Agent's HOST:PORT or unix:PATH (default: $SERF_RPC_ADDR or 127.0.0.1:7373). If that port "
      "is closed or another user's, the default is the systemd unit's socket",
      [this](const std::string& value) {
        address_ = value;
        return true;
      });
  flags_.add("rpc-auth TOKEN", "Agent's rpc_auth token (default: $SERF_RPC_AUTH)", token_);
}

std::optional<int> Invocation::parse() {
  add_connection_flags();
  return parse_own_flags();
}

std::optional<int> Invocation::parse_own_flags() {
  if (const auto code = parse_leading_flags(); code || arguments_are_literal()) return code;
  for (auto word = arguments_.begin(); word != arguments_.end(); ++word) {
    if (*word == "--" && word + 1 != arguments_.end() && word[1].starts_with('-')) {
      arguments_.erase(word);
      break;
    }
    if (flags_.knows(*word)) {
      // Without the value, which may be a secret.
      return usage_error(
          std::format("Options must precede the arguments; move {}, or put -- before "
                      "the arguments if it is one of them",
                      word->substr(0, word->find('='))));
    }
  }
  return std::nullopt;
}

std::optional<int> Invocation::parse_leading_flags() {
  auto parsed = flags_.parse(words_);
  if (!parsed) return usage_error(parsed.error().detail);
  if (parsed->help) {
    print_line(trimmed(flags_.help()));
    return 0;
  }
  arguments_ = std::move(parsed->arguments);
  const auto flags = words_.first(words_.size() - arguments_.size());
  arguments_are_literal_ = !flags.empty() && flags.back() == "--";
  return std::nullopt;
}

std::optional<int> Invocation::parse_with_action() {
  add_connection_flags();
  if (const auto code = parse_leading_flags(); code || arguments_.empty()) return code;
  action_ = arguments_.front();
  words_ = words_.last(arguments_.size() - 1);
  return parse_own_flags();
}

int Invocation::usage_error(std::string_view message) const {
  return fail(trimmed(std::string{message} + "\n\n" + flags_.help()));
}

std::optional<Client> Invocation::connect() const {
  auto client = Client::connect(address_, token_);
  if (client) return *std::move(client);
  fail("Error connecting to Serf agent", client.error());
  return std::nullopt;
}

}  // namespace gossipod::app::client
