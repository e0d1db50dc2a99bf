// explain and reach, which only gossipod agents support.

#include <algorithm>
#include <format>

#include "app/client/invocation.h"
#include "app/client/json_report.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

std::string explanation_text(const Report& member) {
  std::vector<Row> steps;
  for (const Report& step : member.at("history"))
    steps.push_back({local_time("%F %T", step.at("t").get<std::time_t>()), step.at("text")});
  return escaped(member.at("explanation").get<std::string>()) +
         (steps.empty() ? "" : "\n\n" + columns(std::move(steps)));
}

std::string reach_text(const Report& test) {
  std::string text;
  for (const Report& finding : test.at("findings"))
    text += escaped(finding.get<std::string>()) + "\n";
  const Report& members = test.at("members");
  const Report& not_asked = test.at("not_asked");
  std::vector<Row> table{{"ms", "from \\ to"}};
  for (const Report& name : members) {
    const std::string number = std::to_string(table.size());
    table.front().push_back(number);
    Row& cells = table.emplace_back(Row{number, name});
    for (const Report& row : test.at("rows")) {
      if (row.at("from") != name) continue;
      for (const Report& us : row.at("us")) {
        cells.push_back(us.is_null() ? "."
                        : us == 0    ? "x"
                                     : std::format("{:.2f}", us.get<double>() / 1000));
      }
    }
    cells.resize(2 + members.size(),
                 std::count(not_asked.begin(), not_asked.end(), name) > 0 ? "-" : "?");
  }
  return text + "\n" + columns(std::move(table)) +
         "\n\nx unreachable, ? no response, - not asked, . same or unknown member";
}

}  // namespace

int run_explain(Invocation& invocation) {
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  if (invocation.arguments().size() != 1)
    return invocation.usage_error("One node name must be specified");
  return show_report(invocation, rpc::ExplainRequest{invocation.arguments().front()},
                     explanation_text, [](const Report&) { return 0; });
}

int run_reach(Invocation& invocation) {
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  return show_report(invocation, rpc::ReachRequest{invocation.arguments()}, reach_text,
                     [](const Report& test) { return test.at("ok") == true ? 0 : 1; });
}

}  // namespace gossipod::app::client
