#include "app/agent/config/service_config.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <format>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "app/agent/config/consul_keys.h"
#include "app/agent/config/problems.h"
#include "app/checks/check.h"
#include "app/net/addresses.h"
#include "app/options/flag_hint.h"
#include "app/services/service_tag.h"
#include "app/text/secrets.h"
#include "app/text/text.h"
#include "base/text.h"
#include "base/value_text.h"

namespace gossipod::app::agent {
namespace {

using ValueKind = JsonValue::Kind;

constexpr std::size_t checks_per_service_max = 16;
constexpr std::size_t defined_services_max = 128;  // more cannot fit in the tags
constexpr int check_threshold_max = 1000;
constexpr Duration check_time_min = std::chrono::milliseconds{1};
constexpr Duration check_time_max = std::chrono::hours{24};

constexpr auto service_keys =
    std::to_array<std::string_view>({"name", "id", "port", "address", "tags", "check", "checks"});
constexpr auto check_keys = std::to_array<std::string_view>(
    {"http", "tcp", "args", "command", "interval", "timeout", "success_before_passing",
     "failures_before_critical", "method", "header", "body", "tls_skip_verify", "tls_server_name",
     "name", "id", "notes"});
constexpr auto target_keys = std::to_array<std::string_view>({"http", "tcp", "args", "command"});

std::string shown_text(std::string_view text) {
  constexpr std::size_t bytes_max = 80;
  return escaped(without_secrets(text).substr(0, bytes_max));
}

// One JSON object. Getters leave their target unchanged if the key is missing or invalid.
class DefinitionReader {
 public:
  DefinitionReader(const JsonValue& object, const std::string& path)
      : object_{object}, path_{path} {}

  // Returns false if it refuses a key.
  bool accept_keys(KeyScope scope, std::span<const std::string_view> known) {
    for (const JsonValue& item : object_.items) {
      if (problems_.full()) break;
      const auto key = std::ranges::find_if(
          known, [&](std::string_view name) { return is_same_key(name, item.key); });
      if (key != known.end()) {
        if (const auto [first, is_new] = items_.emplace(*key, &item); !is_new) {
          fail(item, std::format("'{}' is already set in line {}; remove one of them", *key,
                                 first->second->line));
        }
      } else if (const auto consul = check_consul_key(scope, item, path_)) {
        problems_.check(*consul);
      } else {
        fail(item, std::format("unknown key '{}' in a {}; {}", shown_text(item.key),
                               scope == KeyScope::check ? "check" : "service",
                               advice(lower_case(item.key.substr(0, key_bytes_max)), known)));
      }
    }
    return problems_.empty();
  }

  [[nodiscard]] const JsonValue* find(std::string_view key) const {
    const auto item = items_.find(key);
    return item == items_.end() || item->second->is_blank() ? nullptr : item->second;
  }

  void text(std::string_view key, std::string& target) {
    const JsonValue* value = find(key);
    if (value == nullptr) return;
    if (value->kind != ValueKind::string) return must_be(*value, key, "text in double quotes");
    if (!value->is_text()) return must_be(*value, key, no_zero_byte);
    target = value->text;
  }

  void texts(const JsonValue& list, std::string_view key, std::string_view example,
             std::vector<std::string>& target) {
    const auto is_string = [](const JsonValue& item) { return item.kind == ValueKind::string; };
    if (list.kind != ValueKind::list || !std::ranges::all_of(list.items, is_string))
      return must_be(list, key, std::format("a list of strings such as {}", example));
    if (!std::ranges::all_of(list.items, &JsonValue::is_text))
      return must_be(list, key, no_zero_byte);
    for (const JsonValue& item : list.items) target.push_back(item.text);
  }

  void flag(std::string_view key, bool& target) {
    const JsonValue* value = find(key);
    if (value == nullptr) return;
    if (value->kind != ValueKind::boolean)
      return must_be(*value, key, "true or false, without quotes");
    target = value->number != 0;
  }

  template <class Number>
  void number(std::string_view key, int most, Number& target) {
    const JsonValue* value = find(key);
    if (value == nullptr) return;
    if (value->kind != ValueKind::number || value->number != std::trunc(value->number) ||
        value->number < 0 || value->number > most)
      return must_be(*value, key, std::format("a whole number up to {}, without quotes", most));
    if (value->number != 0) target = static_cast<Number>(value->number);
  }

  void duration(std::string_view key, Duration& target) {
    const JsonValue* value = find(key);
    if (value == nullptr) return;
    const auto time = parse_duration(value->text);
    if (!time || *time < check_time_min || *time > check_time_max)
      return must_be(*value, key, R"(a duration from "1ms" to "24h", such as "500ms" or "10s")");
    target = *time;
  }

  void must_be(const JsonValue& at, std::string_view key, std::string_view what) {
    fail(at, std::format("'{}' must be {}", key, what));
  }
  void fail(const JsonValue& at, std::string_view what) {
    problems_.add(decoding_error(path_, at.line, what));
  }
  [[nodiscard]] Problems& problems() { return problems_; }

 private:
  static constexpr std::size_t key_bytes_max = 64;

  static std::string advice(const std::string& key, std::span<const std::string_view> known) {
    const auto distance = [&](std::string_view name) { return edit_distance(key, name); };
    const std::string_view nearest = *std::ranges::min_element(known, {}, distance);
    if (distance(nearest) <= 2) return std::format("the nearest is '{}'", nearest);
    if (std::ranges::find(check_keys, key) != check_keys.end()) return "move it into 'check'";
    return std::format("remove it; the keys are {}", join(known));
  }

  const JsonValue& object_;
  const std::string& path_;
  std::map<std::string, const JsonValue*, std::less<>> items_;
  Problems problems_;
};

std::span<const JsonValue> one_or_many(const JsonValue& value) {
  return value.kind == ValueKind::list ? std::span{value.items} : std::span{&value, 1};
}

// A refused key, such as 'ttl', may be the missing target, and has been reported.
void read_check_target(DefinitionReader& reader, const JsonValue& object, bool keys_accepted,
                       CheckDefinition& check) {
  using enum CheckDefinition::Kind;
  const auto count = std::ranges::count_if(
      target_keys, [&](std::string_view key) { return reader.find(key) != nullptr; });
  if (count == 0 && keys_accepted) {
    reader.fail(object,
                "a check needs 'http', 'tcp', 'args' or 'command', as "
                R"(in {"tcp": "127.0.0.1:8080"})");
  } else if (count > 1) {
    reader.fail(object,
                "a check has only one of 'http', 'tcp', 'args' and 'command'; list several "
                "checks in 'checks'");
  }
  if (count != 1) return;
  check.kind = command;
  if (reader.find("http") != nullptr) check.kind = http;
  if (reader.find("tcp") != nullptr) check.kind = tcp;
  reader.text(kind_name(check.kind), check.target);
  if (const JsonValue* args = reader.find("args"))
    reader.texts(*args, "args", R"(["/bin/check", "-v"])", check.args);
}

bool has_target(const CheckDefinition& check) {
  return !check.target.empty() || !check.args.empty();
}

void read_check_request(DefinitionReader& reader, CheckDefinition& check) {
  if (check.kind != CheckDefinition::Kind::http && has_target(check)) {
    for (const std::string_view key : {"method", "header", "body"}) {
      const JsonValue* value = reader.find(key);
      if (value == nullptr || (key == "method" && value->text == check.method)) continue;
      reader.fail(*value, std::format("'{}' applies only to 'http' checks; remove it", key));
    }
    return;
  }
  reader.text("method", check.method);
  reader.text("body", check.body);
  const JsonValue* header = reader.find("header");
  if (header == nullptr) return;
  if (header->kind != ValueKind::object)
    return reader.must_be(*header, "header", R"(an object such as {"Host": ["example.org"]})");
  for (const JsonValue& field : header->items) {
    if (field.key.find_first_of(": ") != std::string::npos) {  // the name may include the value
      reader.must_be(field, "header", R"(an object such as {"Host": ["example.org"]})");
      continue;
    }
    std::vector<std::string> values;
    if (field.kind == ValueKind::string) {
      values.push_back(field.text);
    } else if (!field.is_blank()) {
      reader.texts(field, shown_text(field.key), R"(["example.org"])", values);
    }
    for (std::string& value : values) check.headers.emplace_back(field.key, std::move(value));
  }
}

Result<NamedCheck> read_check(const JsonValue& object, const std::string& path) {
  if (object.kind != ValueKind::object) {
    return decoding_error(path, object.line,
                          R"(a check must be an object such as {"tcp": "127.0.0.1:8080"})");
  }
  DefinitionReader reader{object, path};
  const bool keys_accepted = reader.accept_keys(KeyScope::check, check_keys);
  NamedCheck named;
  CheckDefinition& check = named.definition;
  read_check_target(reader, object, keys_accepted, check);
  read_check_request(reader, check);
  if (check.uses_tls()) {  // as in Consul, other checks ignore these keys
    reader.flag("tls_skip_verify", check.tls_skip_verify);
    reader.text("tls_server_name", check.tls_server_name);
  }
  reader.duration("interval", check.interval);
  reader.duration("timeout", check.timeout);
  reader.number("success_before_passing", check_threshold_max, check.success_before_passing);
  reader.number("failures_before_critical", check_threshold_max, check.failures_before_critical);
  named.name = kind_name(check.kind);
  reader.text("id", named.name);
  reader.text("name", named.name);
  if (const auto valid = validate_check(check); !valid && has_target(check)) {
    const std::string_view key = check.args.empty() ? kind_name(check.kind) : "args";
    reader.fail(*reader.find(key), std::format("'{}' check: {}", key, valid.error().detail));
  }
  if (!reader.problems().empty()) return reader.problems().error();
  return named;
}

void read_service_address(DefinitionReader& reader, ServiceDefinition& service) {
  std::string given;
  reader.text("address", given);
  if (given.empty()) return;
  if (const auto ip = Endpoint::from_ip(given, 0)) {
    if (!ip->is_unspecified()) service.address = ip_to_string(*ip);
    return;
  }
  if (given.ends_with('.')) given.pop_back();
  service.address = lower_case(given);
  if (is_host_name(service.address)) return;
  reader.must_be(*reader.find("address"), "address",
                 "an IP address or a host name, without a scheme; a port belongs in 'port'");
}

void read_service_tags(DefinitionReader& reader, ServiceDefinition& service) {
  const JsonValue* list = reader.find("tags");
  if (list == nullptr) return;
  reader.texts(*list, "tags", R"(["primary", "v2"])", service.tags);
  std::set<std::string> seen{""};
  std::erase_if(service.tags, [&](const std::string& tag) { return !seen.insert(tag).second; });
}

void read_service_checks(DefinitionReader& reader, const std::string& path,
                         ServiceDefinition& service) {
  std::size_t count = 0;
  for (const std::string_view key : {"check", "checks"}) {
    const JsonValue* checks = reader.find(key);
    if (checks == nullptr) continue;
    for (const JsonValue& item : one_or_many(*checks)) {
      if (item.is_blank()) continue;
      if (++count > checks_per_service_max) {
        return reader.fail(item, std::format("a service has at most {} checks; combine some in one "
                                             "'command'",
                                             checks_per_service_max));
      }
      if (auto check = read_check(item, path); reader.problems().check(check))
        service.checks.push_back(*std::move(check));
    }
  }
}

Result<ServiceDefinition> read_service(const JsonValue& object, const std::string& path) {
  constexpr std::string_view example = R"({"name": "web", "port": 8080})";
  if (object.kind != ValueKind::object) {
    return decoding_error(path, object.line,
                          std::format("a service must be an object such as {}", example));
  }
  DefinitionReader reader{object, path};
  reader.accept_keys(KeyScope::service, service_keys);
  ServiceDefinition service{.origin = std::format("'{}', line {}", path, object.line)};
  reader.text("name", service.name);
  reader.text("id", service.id);
  reader.number("port", UINT16_MAX, service.port);
  read_service_address(reader, service);
  read_service_tags(reader, service);
  service.name = lower_case(service.name);  // as DNS compares it
  if (const JsonValue* name = reader.find("name"); name == nullptr) {
    reader.fail(object, std::format("a service needs a 'name', as in {}", example));
  } else if (!service.name.empty() && !is_service_name(service.name)) {
    reader.fail(*name, std::format("the service name '{}' is not valid in DNS; {}",
                                   shown_text(name->text), service_name_rule));
  }
  read_service_checks(reader, path, service);
  if (!reader.problems().empty()) return reader.problems().error();
  return service;
}

// Returns an empty string if the two can coexist.
std::string service_conflict(const ServiceDefinition& earlier, const ServiceDefinition& service) {
  if (earlier.name == service.name && earlier.port == service.port &&
      earlier.address == service.address) {
    return std::format(
        "the service '{}' with this address and port is already defined in {}; remove one",
        service.name, earlier.origin);
  }
  if (service.id.empty() || earlier.id != service.id) return {};
  return std::format("the id '{}' is already used in {}; change one", shown_text(service.id),
                     earlier.origin);
}

}  // namespace

Result<void> merge_services(std::vector<ServiceDefinition>& services, const JsonValue& given,
                            const std::string& path) {
  Problems problems;
  std::size_t count = services.size();
  for (const JsonValue& item : one_or_many(given)) {
    if (item.is_blank()) continue;
    if (++count > defined_services_max) {
      problems.add(decoding_error(
          path, item.line, "too many services for the limit on tags; move some to another agent"));
      break;
    }
    auto service = read_service(item, path);
    if (!problems.check(service)) continue;
    for (const ServiceDefinition& earlier : services) {
      const std::string conflict = service_conflict(earlier, *service);
      if (!conflict.empty()) problems.add(decoding_error(path, item.line, conflict));
    }
    services.push_back(*std::move(service));
  }
  return problems.result();
}

std::string_view kind_name(CheckDefinition::Kind kind) {
  constexpr std::array<std::string_view, 3> names{"http", "tcp", "command"};
  return names.at(static_cast<std::size_t>(kind));
}

}  // namespace gossipod::app::agent
