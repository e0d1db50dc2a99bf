// Runs a command that only gossipod agents support, and prints its JSON result.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "app/client/invocation.h"

namespace gossipod::app::client {

using Report = nlohmann::json;

// `to_text` and `exit_code` may throw the JSON library's exceptions.
template <class Request>
int show_report(const Invocation& invocation, const Request& request,
                std::string (*to_text)(const Report&), int (*exit_code)(const Report&),
                std::string_view failure = "Error querying agent") {
  if (!invocation.has_valid_format()) return unknown_format(invocation.format());
  auto client = invocation.connect();
  if (!client) return 1;
  const auto response = client->call(request);
  if (!response && response.error().code == Errc::unsupported) return unsupported_command();
  if (!response) return fail(failure, response.error());
  try {
    const Report report = Report::parse(response->json);
    const std::string text = invocation.wants_json() ? report.dump(2, ' ', true) : to_text(report);
    if (!text.empty()) print_line(text);
    return exit_code(report);
  } catch (const Report::exception&) {
    return fail("Error querying agent: malformed response");
  }
}

}  // namespace gossipod::app::client
