#include "swim/common/trace.h"

#include <string>
#include "wire/nack_meaning.h"

namespace gossipod::swim {
namespace {

using Field = Fact::Field;

struct Fields {
  std::string_view message;
  std::string_view member;  // whom it is about
  std::uint64_t number = 0;
  std::string_view number_name;
};

Fields summary_of(const wire::Ping& m) { return {"PING", m.node, m.sequence.value(), "sequence"}; }
Fields summary_of(const wire::IndirectPing& m) {
  return {"PING-REQ", m.node, m.sequence.value(), "sequence"};
}
Fields summary_of(const wire::Ack& m) { return {"ACK", {}, m.sequence.value(), "sequence"}; }
Fields summary_of(const wire::ProbeNack& m) { return {"NACK", {}, m.sequence.value(), "sequence"}; }
Fields summary_of(const wire::MulticastBytes& m) {
  return {"MULTICAST", {}, m.frame.size(), "bytes"};
}
Fields summary_of(const wire::StateBytes& m) { return {"STATE", {}, m.frame.size(), "bytes"}; }
Fields summary_of(const wire::NameTrailer& m) {
  return {"NAME", m.name, static_cast<std::uint64_t>(m.number), "id"};
}
Fields summary_of(const wire::BroadcastMarker& m) {
  return {"BROADCAST USER",
          {},
          static_cast<std::uint64_t>(m.number != 0 ? m.number : m.short_id),
          "id"};
}
Fields summary_of(const wire::Nack& m) {
  return std::visit([](const auto& one) { return summary_of(one); }, wire::classify(m));
}
Fields summary_of(const wire::Suspect& m) {
  return {"BROADCAST SUSPECT", m.node, m.incarnation.value(), "incarnation"};
}
Fields summary_of(const wire::Alive& m) {
  return {"BROADCAST ALIVE", m.node, m.incarnation.value(), "incarnation"};
}
Fields summary_of(const wire::Dead& m) {
  return {m.from == m.node ? "BROADCAST LEAVE" : "BROADCAST CONFIRM", m.node, m.incarnation.value(),
          "incarnation"};
}
Fields summary_of(const wire::User& m) { return {"USER", {}, m.payload.size(), "bytes"}; }

}  // namespace

void trace(Reporter& reporter, TimePoint now, Fact::Id id, const Endpoint& peer,
           const wire::Message& message, Circumstances circumstances) {
  const std::string address = to_string(peer);
  Fields fields = std::visit([](const auto& m) { return summary_of(m); }, message);
  if (circumstances.first && std::holds_alternative<wire::Alive>(message)) {
    fields.message = "BROADCAST JOIN";
  }
  reporter.tell(now, Fact::Level::trace, id,
                {{"message", fields.message},
                 {"peer", std::string_view{address}},
                 {"member", fields.member},
                 {fields.number_name, fields.number},
                 {"piggyback", circumstances.piggyback ? std::uint64_t{1} : std::uint64_t{0}}});
}

}  // namespace gossipod::swim
