// Routes for the cluster's services, this agent's checks, and maintenance.

#include <format>

#include "app/agent/api/body.h"
#include "app/agent/api/call.h"
#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/service_json.h"
#include "app/text/text.h"

namespace gossipod::app::agent::api {
namespace {

// Returns "" if the value is valid, or else a description of the valid values.
std::string select_services(ServiceSelection& selection, const std::string& name,
                            const std::string& value) {
  if (name == "name") {
    selection.names.push_back(value);
  } else if (name == "service_tag") {
    selection.tags.push_back(value);
  } else if (name == "all") {
    if (value != "true" && value != "false") return "true or false";
    selection.all = value == "true";
  } else if (name == "limit") {
    const std::uint64_t number = parse_number(value).value_or(0);
    if (number < 1 || number > client_limits::instances_per_page)
      return std::format("from 1 to {}", client_limits::instances_per_page);
    selection.limit = static_cast<std::size_t>(number);
  } else if (name == "after") {
    selection.after = ServiceCursor::parse(value);
    if (!selection.after) return "the `next` value of the previous page";
  }
  return {};
}

// Returns a callback for any thread that sends the JSON text or the error.
SerfAsync::Done<std::string> answer_local_services(const Call& call) {
  return on_io<std::string>(call.context.io, [reply = call.reply](const Result<std::string>& json) {
    if (json) return reply({200, "application/json", *json});
    reply(json.error().code == Errc::unknown_member
              ? http::problem(404, "unknown_service", json.error().detail, "service")
              : problem_of(json.error()));
  });
}

}  // namespace

void get_services(const Call& call) {
  ServiceSelection selection{.limit = client_limits::instances_per_page};
  if (!read_query(call, std::bind_front(select_services, std::ref(selection)))) return;
  ServicePage page = service_page(call.context.catalog, selection, call.resources.events.last_id(),
                                  call.context.directory.view());
  if (page.refused) return call.reply(isolated_problem());
  call.reply({200, "application/json", std::move(page.json)});
}

void get_checks(const Call& call) {
  call.context.on_agent([&backend = call.context.backend, done = answer_local_services(call)] {
    done(backend.local_services());
  });
}

void post_maintenance(const Call& call) {
  Body body{call.request.body};
  const bool enable = body.required_flag("enable");
  const auto service = body.text("service");
  const rpc::MaintenanceChange change{enable, service.value_or(""),
                                      body.text("reason").value_or("")};
  // An unset variable in a script must not drain the whole host.
  if (service && service->empty()) body.must_be("service", "non-empty, or absent for the host");
  if (const auto fault = body.fault()) return call.reply(*fault);
  call.context.on_agent(
      [&backend = call.context.backend, change, done = answer_local_services(call)] {
        backend.maintain(change, [&backend, done](const Result<void>& changed) {
          changed ? done(backend.local_services()) : done(changed.error());
        });
      });
}

}  // namespace gossipod::app::agent::api
