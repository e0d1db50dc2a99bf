// One JSON object per line, with "kind" and "t" (seconds since the epoch). See docs/command.md.
#include <gossipod/metrics.h>

#include <chrono>
#include <string>

#include "app/node/presenter.h"
#include "app/text/event_json.h"
#include "app/text/state_json.h"
#include "app/text/text.h"
#include "base/key_text.h"

namespace gossipod::app {
namespace {

template <class T>
Json problem(const Result<T>& result) {
  return result ? Json{} : Json(to_string(result.error()));
}

std::string line_of(std::string_view kind, const Json& fields) {
  Json json = json_of_kind(kind);
  json.update(fields);
  return json_line(json);
}

struct JsonLines final : Presenter {
  [[nodiscard]] std::string ready(const Member& self) const override {
    return line_of("ready", {{"name", self.name}, {"addr", to_string(self.endpoint)}});
  }

  [[nodiscard]] std::string gathered(std::size_t members) const override {
    return line_of("gathered", {{"members", members}});
  }

  [[nodiscard]] std::string event(const Event& event) const override {
    return json_line(event_json(event));
  }

  [[nodiscard]] std::string joined(const Result<JoinReport>& report) const override {
    Json json = json_of_kind("joined");
    json["contacted"] = report ? report->contacted() : 0;
    json["error"] = problem(report);
    if (report) json["seeds"] = seeds_json(*report);
    return json_line(json);
  }

  [[nodiscard]] std::string members(std::span<const Member> members) const override {
    Json list = Json::array();
    for (const Member& member : members) {
      Json row = Json::object();
      set_member(row, "name", member);
      row["state"] = to_string(member.state);
      list.push_back(std::move(row));
    }
    return line_of("members", {{"list", std::move(list)}});
  }

  [[nodiscard]] std::string sent(const Result<void>& result) const override {
    return line_of("sent", {{"error", problem(result)}});
  }

  [[nodiscard]] std::string pinged(std::string_view node,
                                   const Result<Duration>& round_trip) const override {
    const Json us =
        round_trip ? Json(std::chrono::duration<double, std::micro>(*round_trip).count()) : Json{};
    return line_of("pinged", {{"node", node}, {"us", us}, {"error", problem(round_trip)}});
  }

  [[nodiscard]] std::string left(const Result<void>& result) const override {
    return line_of("left", {{"error", problem(result)}});
  }

  [[nodiscard]] std::string stats(const Stats& stats) const override {
    Json json = json_of_kind("stats");
    for_each_metric(stats,
                    [&](const Metric& metric) { json[std::string{metric.name}] = metric.value; });
    json["body"] = stats.body;
    return json_line(json);
  }

  [[nodiscard]] std::string keys(std::span<const std::vector<std::uint8_t>> keys) const override {
    Json json = json_of_kind("keys");
    json["list"] = Json::array();
    for (const auto& key : keys) json["list"].push_back(to_base64(key));
    return json_line(json);
  }

  [[nodiscard]] std::string removed(std::string_view node,
                                    const Result<void>& result) const override {
    return line_of("removed", {{"node", node}, {"error", problem(result)}});
  }

  [[nodiscard]] std::string state(std::string_view node, const State& state) const override {
    Json json = json_of_kind("state");
    json.update(state_summary_json(node, summary_of(state)));
    Json& entries = json["entries"] = Json::array();
    for (const StateEntry entry : state) entries.push_back(state_entry_json(entry));
    return json_line(json);
  }

  [[nodiscard]] std::string trace(const Fact& fact) const override {
    Json json = json_of_kind("trace");
    json["direction"] = fact.id == Fact::Id::message_sent ? "sent" : "received";
    json["incarnation"] = Json{};  // of what is no claim about a member
    for (const auto& [name, value] : fact.fields) {
      const std::string key{name == "member" ? "node" : name};
      if (const auto* text = std::get_if<std::string_view>(&value)) {
        if (!text->empty()) json[key] = *text;
      } else if (const auto* natural = std::get_if<std::uint64_t>(&value)) {
        json[key] = key == "piggyback" ? Json(*natural != 0) : Json(*natural);
      } else if (const auto* integer = std::get_if<std::int64_t>(&value)) {
        json[key] = *integer;
      }
    }
    return json_line(json);
  }

  [[nodiscard]] std::string failed(std::string_view command, std::string_view why) const override {
    return line_of("error", {{"command", command}, {"error", why}});
  }
};

}  // namespace

std::unique_ptr<Presenter> make_json_lines() { return std::make_unique<JsonLines>(); }

}  // namespace gossipod::app
