#include "swim/detector/sender_watch.h"

#include <variant>

#include "swim/detector/responder.h"
#include "swim/sync/push_pull_merger.h"

namespace gossipod::swim {

bool SenderWatch::is_waiting() const {
  return probes_.is_waiting() || detector_.is_checking() || claims_.has_doubts();
}

Endpoint SenderWatch::identify(TimePoint now, const Endpoint& from, const wire::Message& message,
                               bool is_piggybacked) {
  // Most messages are of this kind, and nothing depends on their sender.
  if (is_piggybacked && (std::holds_alternative<wire::Alive>(message) ||
                         std::holds_alternative<wire::User>(message))) {
    return from;
  }
  if (const auto* ping = std::get_if<wire::Ping>(&message)) learn_source(now, from, *ping);
  return table_.sender_at(from);
}

void SenderWatch::learn_source(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  if (table_.find(from)) return;
  const auto member = table_.find(ping.source_node);
  if (!member) return;
  const Row& row = table_[*member];
  const Endpoint& known = row.identity->endpoint();
  // A ping without an address could also come from the member's successor or namesake.
  const bool is_its_own =
      ping.source_port != 0
          ? answer_to(from, ping.source_address, ping.source_port) == known
          : row.state == MemberState::alive && !claims_.has_conflict(now, *member);
  if (is_its_own) table_.note_source(known, from);
}

void SenderWatch::on_message(TimePoint now, const Endpoint& sender, const wire::Message& message,
                             bool is_piggybacked) {
  const auto* ping = std::get_if<wire::Ping>(&message);
  if ((ping == nullptr && is_piggybacked) || !is_waiting()) return;
  if (ping != nullptr) return on_ping(now, sender, *ping);
  on_heard(now, sender);
}

void SenderWatch::on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                                    const wire::StreamMessage& message) {
  if (!is_waiting()) return;
  if (!stream.incoming()) return on_heard(now, from);
  if (const auto* ping = std::get_if<wire::Ping>(&message)) return on_ping(now, from, *ping);
  const auto* request = std::get_if<wire::PushPull>(&message);
  const auto sender = request != nullptr ? sender_of(from, *request) : std::nullopt;
  if (sender) on_heard(now, answer_to(from, sender->address, sender->port), sender->name);
}

void SenderWatch::on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  on_heard(now, answer_to(from, ping.source_address, ping.source_port), ping.source_node);
}

void SenderWatch::on_heard(TimePoint now, const Endpoint& sender, std::string_view name) {
  const auto member = name.empty() ? table_.find(sender) : table_.find(name);
  if (!member) return;
  const Row& row = table_[*member];
  // A new process at another address must not keep its predecessor alive.
  if (is_gone(row.state) || row.identity->endpoint() != sender) return;
  // If the address was reused, this member has it now.
  if (!name.empty()) table_.index_endpoint(*member);
  if (row.state == MemberState::suspect || detector_.is_checking(row.identity->name()) ||
      probes_.is_waiting_for(row.identity->name())) {
    if (!name.empty() || !claims_.is_address_disputed(now, *member))
      verdicts_.on_heard(now, *member);
  }
}

}  // namespace gossipod::swim
