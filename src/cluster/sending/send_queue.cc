#include "cluster/sending/send_queue.h"

#include <gossipod/swim/types.h>

#include <algorithm>
#include <cstring>
#include <type_traits>
#include <utility>

namespace gossipod::cluster {
namespace {

// The name and the data follow it.
struct SendHeader {
  SteadyTime at;
  std::uint32_t data_bytes = 0;
  std::uint16_t name_bytes = 0;
  QueuedSend::Kind kind = QueuedSend::Kind::broadcast;
  bool coalesce = false;
};
static_assert(std::is_trivially_copyable_v<SendHeader> && std::is_trivially_copyable_v<Endpoint>);

template <class T>
void append_object(std::string& bytes, const T& object) {
  bytes.append(reinterpret_cast<const char*>(&object), sizeof object);
}

std::string_view take_text(std::string_view& bytes, std::size_t size) {
  return std::exchange(bytes, bytes.substr(size)).substr(0, size);
}

template <class T>
T take_object(std::string_view& bytes) {
  T object;
  const std::string_view taken = take_text(bytes, sizeof object);
  std::memcpy(&object, taken.data(), taken.size());
  return object;
}

// What Serf's encoding adds to the name and payload of an event, at most.
constexpr std::size_t event_overhead_bytes = 48;

}  // namespace

void SendBatch::add(const QueuedSend& send) {
  append_object(bytes_,
                SendHeader{send.at, static_cast<std::uint32_t>(send.data.size()),
                           static_cast<std::uint16_t>(send.name.size()), send.kind, send.coalesce});
  if (send.kind == QueuedSend::Kind::to_address) append_object(bytes_, send.to);
  if (!send.name.empty()) bytes_.append(send.name);
  bytes_.append(send.data);
}

std::size_t SendBatch::consume(const std::function<void(const QueuedSend&)>& each) {
  std::size_t count = 0;
  QueuedSend send;
  for (std::string_view rest = bytes_; !rest.empty(); ++count) {
    const auto header = take_object<SendHeader>(rest);
    send.kind = header.kind;
    send.coalesce = header.coalesce;
    send.at = header.at;
    if (send.kind == QueuedSend::Kind::to_address) send.to = take_object<Endpoint>(rest);
    send.name = take_text(rest, header.name_bytes);
    send.data = take_text(rest, header.data_bytes);
    each(send);
  }
  bytes_.clear();
  return count;
}

SendQueue::Offer SendQueue::offer(QueuedSend send, std::uint64_t members_epoch) {
  send.at = std::chrono::steady_clock::now();
  const std::scoped_lock lock{mutex_};
  if (send.at >= credit_.until || !admit(send, members_epoch)) return Offer::declined;
  batch_.add(send);
  if (send.kind == QueuedSend::Kind::event) {
    has_unpublished_events_.store(true, std::memory_order_relaxed);
  } else {
    ++queued_.user_messages;
    messages_sent_.store(messages_sent_ + 1, std::memory_order_relaxed);
  }
  return std::exchange(sleeps_, false) ? Offer::queued_first : Offer::queued;
}

bool SendQueue::admit(const QueuedSend& send, std::uint64_t members_epoch) {
  const auto charge = [&](std::size_t Load::*account, std::size_t credit, std::size_t size,
                          std::size_t size_max) {
    const std::size_t cost = size + swim::multicast_message_overhead;
    if (size > size_max || used_.*account + cost > credit) return false;
    used_.*account += cost;
    queued_.*account += cost;
    return true;
  };
  switch (send.kind) {
    case QueuedSend::Kind::broadcast:
      return charge(&Load::multicast_bytes, credit_.broadcasts, send.data.size(), sizes_.broadcast);
    case QueuedSend::Kind::event:
      return charge(&Load::multicast_bytes, credit_.events,
                    send.name.size() + send.data.size() + event_overhead_bytes, sizes_.event);
    case QueuedSend::Kind::to_member:
      if (members_epoch != members_epoch_ || !members_.contains(send.name)) return false;
      break;
    case QueuedSend::Kind::to_address:
      break;
  }
  return charge(&Load::datagram_bytes, credit_.datagrams, send.data.size(), sizes_.datagram);
}

void SendQueue::grant(const Credit& credit, std::uint64_t counted) {
  const std::scoped_lock lock{mutex_};
  credit_ = credit;
  used_ = queued_;
  messages_sent_ = std::max(messages_sent_.load(), counted + queued_.user_messages);
}

void SendQueue::allow_member(std::string_view name, std::uint64_t members_epoch) {
  const std::scoped_lock lock{mutex_};
  if (std::exchange(members_epoch_, members_epoch) != members_epoch) members_.clear();
  if (!members_.contains(name)) members_.emplace(name);
}

void SendQueue::take(SendBatch& batch, bool revoke) {
  const std::scoped_lock lock{mutex_};
  std::swap(batch_, batch);
  queued_ = {};
  if (revoke) credit_ = {};
}

bool SendQueue::sleep() {
  const std::scoped_lock lock{mutex_};
  sleeps_ = batch_.empty();
  return sleeps_;
}

void SendQueue::on_published() {
  if (!has_unpublished_events_) return;
  const std::scoped_lock lock{mutex_};
  if (batch_.empty()) has_unpublished_events_ = false;
}

void SendQueue::release_memory() {
  SendBatch released;
  const std::scoped_lock lock{mutex_};
  if (batch_.empty()) std::swap(batch_, released);
  members_.clear();
}

}  // namespace gossipod::cluster
