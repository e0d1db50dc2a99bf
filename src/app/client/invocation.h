// Invocation: the flags, arguments and agent connection of one client command.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/client/client.h"
#include "app/client/output.h"
#include "app/options/flags.h"

namespace gossipod::app::client {

class Invocation {
 public:
  // Borrows `words`, the arguments after the command name.
  Invocation(Flags flags, std::span<const std::string> words);

  [[nodiscard]] Flags& flags() { return flags_; }
  void add_format_flag();
  [[nodiscard]] const std::string& format() const { return format_; }
  [[nodiscard]] bool wants_json() const { return format_ == "json"; }
  [[nodiscard]] bool has_valid_format() const { return format_ == "text" || wants_json(); }
  // Adds -rpc-addr and -rpc-auth, then parses. Returns an exit code after help or a usage error.
  // A flag among the arguments is an error, unless `--` precedes it.
  [[nodiscard]] std::optional<int> parse();
  // Like parse(), for a command that does not contact an agent.
  [[nodiscard]] std::optional<int> parse_own_flags();
  // Like parse(), but the first argument is an action, which more flags may follow.
  [[nodiscard]] std::optional<int> parse_with_action();
  [[nodiscard]] const std::string& action() const { return action_; }
  [[nodiscard]] const std::vector<std::string>& arguments() const { return arguments_; }
  // True if `--` precedes the arguments.
  [[nodiscard]] bool arguments_are_literal() const { return arguments_are_literal_; }
  // Prints the message and the help, and returns the exit code.
  [[nodiscard]] int usage_error(std::string_view message) const;

  // On failure, prints the error and returns nullopt.
  [[nodiscard]] std::optional<Client> connect() const;
  // Sends one request. On failure, prints `failure` and the error, and returns nullopt.
  template <class Request>
  [[nodiscard]] std::optional<typename Request::Response> call(const Request& request,
                                                               std::string_view failure) const {
    auto client = connect();
    if (!client) return std::nullopt;
    auto response = client->call(request);
    if (response) return *std::move(response);
    fail(failure, response.error());
    return std::nullopt;
  }

 private:
  void add_connection_flags();
  [[nodiscard]] std::optional<int> parse_leading_flags();

  Flags flags_;
  std::span<const std::string> words_;
  std::string format_ = "text";
  std::string action_;
  std::vector<std::string> arguments_;
  bool arguments_are_literal_ = false;
  std::optional<std::string> address_;
  std::string token_;
};

// The commands. Each returns its exit code.
int run_event(Invocation& invocation);
int run_explain(Invocation& invocation);
int run_force_leave(Invocation& invocation);
int run_info(Invocation& invocation);
int run_join(Invocation& invocation);
int run_keys(Invocation& invocation);
int run_leave(Invocation& invocation);
int run_maint(Invocation& invocation);
int run_members(Invocation& invocation);
int run_monitor(Invocation& invocation);
int run_query(Invocation& invocation);
int run_reach(Invocation& invocation);
int run_reachability(Invocation& invocation);
int run_reload(Invocation& invocation);
int run_rtt(Invocation& invocation);
int run_services(Invocation& invocation);
int run_state(Invocation& invocation);
int run_tags(Invocation& invocation);
int run_version(Invocation& invocation);

}  // namespace gossipod::app::client
