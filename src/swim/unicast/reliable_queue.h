// ReliableQueue: sends the reliable messages to each peer one after another, in order. So a stalled
// peer takes one connection, and its backlog takes only a share of the memory.
#pragma once

#include <list>
#include <map>
#include <memory>
#include "base/spare_buffers.h"
#include "swim/unicast/exchanges.h"

namespace gossipod::swim {

struct ReliableQueueParts : NodeView {
  Exchanges& exchanges_;
};

class ReliableQueue final : private ReliableQueueParts, private StreamOwner {
 public:
  explicit ReliableQueue(const ReliableQueueParts& parts) : ReliableQueueParts{parts} {}

  struct Message {
    IdentityRef peer;  // if known
    OperationId operation = 0;
    std::shared_ptr<LargeBytes> bytes;
    bool announces_next = false;  // it carries the name for the message behind it
  };

  // A buffer of that size for a user message, with unspecified contents.
  [[nodiscard]] LargeBytes buffer(std::size_t size);
  // Fails with `busy` unless a user message of that size may be queued.
  [[nodiscard]] Result<void> check_room(const Endpoint& to, std::size_t size) const;
  void send(TimePoint now, const Endpoint& to, Message message);
  [[nodiscard]] TimePoint next_deadline() const { return spares_.next_deadline(); }
  void on_deadline(TimePoint now) { spares_.on_deadline(now); }

 private:
  struct Backlog {
    std::list<Message> messages;  // the first one is being sent
    std::size_t bytes = 0;
  };

  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;
  void open(TimePoint now, const Endpoint& to, const Message& message);

  std::map<Endpoint, Backlog> backlogs_;
  std::size_t user_bytes_ = 0;  // of all backlogs
  SpareBuffers spares_;
};

}  // namespace gossipod::swim
