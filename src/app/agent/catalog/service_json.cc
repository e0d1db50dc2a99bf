#include "app/agent/catalog/service_json.h"

#include <algorithm>
#include <format>
#include <set>
#include <utility>

#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

// Names may contain any byte, so the cursor has them in hex.
std::string cursor_text(const ServiceCatalog::Instance& instance) {
  const auto [name, node, port, address] = instance.key();
  return std::format("{}.{}.{}{}{}", to_hex(name), to_hex(node), port, address.empty() ? "" : ".",
                     to_hex(address));
}

void set_instance(Json& into, const std::string& name, const std::string& node,
                  const std::string& host, std::uint16_t port) {
  into.get_ref<Json::object_t&>().reserve(9);  // growing would copy every field
  into["name"] = name;
  into["node"] = node;
  into["address"] = host;
  into["port"] = port == 0 ? Json() : Json(port);
}

std::string instance_line(const ServiceCatalog::Instance& instance) {
  const auto& [provider, service] = instance;
  Json json = Json::object();
  set_instance(json, service->name, provider->node, service_host(*service, provider->endpoint),
               service->port);
  json["health"] = health_name(service->health);
  json["tags"] = service->tags;
  return json_line(json);
}

// Calls `visit` for the selected instances in order, until it returns false.
template <class Visit>
void visit_selected(const ServiceCatalog::Instances& instances, const ServiceSelection& selection,
                    Visit visit) {
  using Key = ServiceCatalog::Key;
  std::set<std::string> names;
  for (const std::string& name : selection.names) names.insert(lower_case(name));
  if (names.empty()) names.emplace();  // the empty name sorts first and matches all
  const ServiceCursor cursor = selection.after.value_or(ServiceCursor{});
  for (const std::string& name : names) {
    const Key start =
        std::max(Key{name, "", 0, ""}, Key{cursor.name, cursor.node, cursor.port, cursor.address});
    for (auto at = instances.upper_bound(start); at != instances.end(); ++at) {
      if (!name.empty() && at->service->name != name) break;
      if (!selection.all && at->service->health != ServiceHealth::passing) continue;
      if (!has_tags(*at->service, selection.tags)) continue;
      if (!visit(*at)) return;
    }
  }
}

}  // namespace

std::optional<ServiceCursor> ServiceCursor::parse(std::string_view text) {
  auto name = from_hex(take_until(text, '.'));
  auto node = from_hex(take_until(text, '.'));
  const std::string_view port_text = take_until(text, '.');
  const auto port = parse_port(port_text);
  auto address = from_hex(text);
  if (!name || !node || !address || (!port && port_text != "0")) return std::nullopt;
  return ServiceCursor{*std::move(name), *std::move(node), port.value_or(0), *std::move(address)};
}

ServicePage service_page(const ServiceCatalog& catalog, const ServiceSelection& selection,
                         const std::string& event, const View& view) {
  std::string text = R"({"services":[)";
  std::size_t count = 0;
  const ServiceCatalog::Instance* last = nullptr;
  Json rest;
  rest["next"] = nullptr;
  visit_selected(catalog.instances(), selection, [&](const ServiceCatalog::Instance& instance) {
    if (last != nullptr && count >= selection.limit) {
      rest["next"] = cursor_text(*last);
      return false;
    }
    text.append(count++ == 0 ? "" : ",").append(instance_line(instance));
    last = &instance;
    return true;
  });
  rest["event"] = event;
  const bool refused = count == 0 && view.incomplete;
  rest["blind"] = view.isolated || refused;
  text.append("],").append(json_line(rest).substr(1));
  return {std::move(text), refused};
}

Json service_event_json(const ServiceChange& change) {
  Json json = json_of_kind("service");
  set_instance(json, change.name, change.node, change.host(), change.address.port);
  json["health"] = change.after_name();
  json["previous"] = change.before ? Json(health_name(*change.before)) : Json();
  json["tags"] = change.tags();
  return json;
}

}  // namespace gossipod::app::agent
