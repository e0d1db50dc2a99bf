// `gossipod monitor`: streams an agent's log and events. Events use Go syntax, as in Serf.

#include <format>

#include "app/client/invocation.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

std::string go_string(std::string_view text) {
  std::string inner;
  for (const char c : text) {
    if (c == '"' || c == '\\') inner += '\\';
    inner += c;
  }
  return '"' + escaped(inner) + '"';
}

// TYPE{a, b}
template <class Items, class Show>
std::string go_literal(std::string type, const Items& items, Show show) {
  const char* separator = "";
  type += '{';
  for (const auto& item : items) type += std::exchange(separator, ", ") + show(item);
  return type + '}';
}

std::string go_bytes(std::string type, const rpc::Blob& blob) {
  if (blob.bytes.empty()) return "<nil>";
  return go_literal(std::move(type), as_bytes(blob.bytes),
                    [](std::uint8_t byte) { return std::format("{:#x}", byte); });
}

std::string go_member(const rpc::MemberRecord& member) {
  constexpr const char* map = "map[interface {}]interface {}";
  const std::string tags = go_literal(map, member.tags, [](const auto& tag) {
    return go_string(tag.first) + ":" + go_string(tag.second);
  });
  return std::format(R"({}{{"Addr":{}, "DelegateCur":{}, "DelegateMax":{}, "DelegateMin":{}, )"
                     R"("Name":{}, "Port":{:#x}, "ProtocolCur":{}, "ProtocolMax":{}, )"
                     R"("ProtocolMin":{}, "Status":{}, "Tags":{}}})",
                     map, go_bytes("[]uint8", member.address), member.delegate_current,
                     member.delegate_max, member.delegate_min, go_string(member.name), member.port,
                     member.protocol_current, member.protocol_max, member.protocol_min,
                     go_string(member.status), tags);
}

std::string record_text(const rpc::EventRecord& record) {
  std::string text = "Event Info:";
  const auto add = [&](std::string_view name, const auto& value) {
    text += std::format("\n\t{}: {}", name, value);
  };
  add("Event", go_string(record.event));
  if (const auto& name = record.name.value) add("Name", go_string(*name));
  if (const auto& payload = record.payload.value) add("Payload", go_bytes("[]byte", *payload));
  if (const auto& ltime = record.ltime.value) add("LTime", *ltime);
  if (const auto& coalesce = record.coalesce.value) add("Coalesce", *coalesce);
  if (const auto& id = record.id.value) add("ID", *id);
  if (const auto& members = record.members.value) {
    add("Members", go_literal("[]interface {}", *members, go_member));
  }
  return text;
}

std::string record_text(const rpc::LogRecord& record) { return record.line; }

template <class Record>
Result<void> show_record(Client& client) {
  const auto record = client.receive<Record>();
  if (!record) return record.error();
  print_line(record_text(*record));
  return {};
}

// Prints records until an error occurs, and returns that error.
Error follow(Client& client, std::uint64_t monitor_seq) {
  bool answered = false;  // events may arrive before the response to "monitor"
  while (true) {
    const auto header = client.receive<rpc::ResponseHeader>();
    if (!header) return header.error();
    if (!header->error.empty()) return {Errc::remote, "", header->error};
    const bool is_log = header->seq == monitor_seq;
    if (is_log && !std::exchange(answered, true)) continue;
    const auto shown =
        is_log ? show_record<rpc::LogRecord>(client) : show_record<rpc::EventRecord>(client);
    if (!shown) return shown.error();
  }
}

}  // namespace

int run_monitor(Invocation& invocation) {
  rpc::MonitorRequest request{"INFO"};
  invocation.flags().add("log-level {trace,debug,info,warn,err}",
                         "Minimum log level to show; default: info", request.level);
  if (const auto code = invocation.parse()) return *code;
  auto client = invocation.connect();
  if (!client) return 1;
  client->begin_endless_output();
  const auto streaming = client->call(rpc::StreamRequest{"*"});
  if (!streaming) return fail("Error starting stream", streaming.error());
  const auto seq = client->send(request);
  if (!seq) return fail("Error starting monitor", seq.error());

  const Error end = follow(*client, *seq);
  if (end.code == Errc::cancelled) return 0;
  if (end.code == Errc::remote) return fail("Error starting monitor", end);
  if (end.code != Errc::connection_failed) return fail("Error monitoring", end);
  return fail(
      "\nRemote side ended the monitor! This usually means that the\n"
      "remote side has exited or crashed.");
}

}  // namespace gossipod::app::client
