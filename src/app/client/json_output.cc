#include "app/client/json_output.h"

#include <nlohmann/json.hpp>

#include <format>

#include "app/client/output.h"

namespace gossipod::app::client {
namespace {

using OrderedJson = nlohmann::ordered_json;

// Also escapes the characters that Go's encoder escapes, and DEL and the C1 control characters.
std::string dump_as_go(const OrderedJson& value) {
  const std::string plain = value.dump(2, ' ', false, OrderedJson::error_handler_t::replace);
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(plain[at]); };
  std::string text;
  for (std::size_t at = 0; at < plain.size(); ++at) {
    const std::string_view rest = std::string_view{plain}.substr(at);
    if (rest[0] == '<' || rest[0] == '>' || rest[0] == '&' || rest[0] == '\x7f') {
      text += std::format("\\u{:04x}", byte(at));
    } else if (byte(at) == 0xc2 && byte(at + 1) < 0xa0) {
      text += std::format("\\u{:04x}", byte(++at));
    } else if (rest.starts_with("\u2028") || rest.starts_with("\u2029")) {
      text += rest.starts_with("\u2028") ? "\\u2028" : "\\u2029";
      at += 2;
    } else {
      text += rest[0];
    }
  }
  return text;
}

}  // namespace

std::string members_json(const std::vector<rpc::MemberRecord>& members) {
  OrderedJson list;  // stays null without members
  for (const rpc::MemberRecord& member : members) {
    list.push_back({{"name", member.name},
                    {"addr", address_text(member)},
                    {"port", member.port},
                    {"tags", member.tags},
                    {"status", member.status},
                    {"protocol",
                     {{"max", member.delegate_max},
                      {"min", member.delegate_min},
                      {"version", member.delegate_current}}}});
  }
  return dump_as_go({{"members", list}});
}

std::string info_json(const rpc::StatsResponse& stats) { return dump_as_go(stats); }

std::string query_json(const std::vector<std::string>& acks,
                       const std::map<std::string, std::string>& responses) {
  return dump_as_go(
      {{"Acks", acks.empty() ? OrderedJson() : OrderedJson(acks)}, {"Responses", responses}});
}

}  // namespace gossipod::app::client
