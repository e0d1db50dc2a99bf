#include "cluster/events/event_queue.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/events/merge_waiting.h"
#include "cluster/pending.h"
#include "cluster/state/merge_changes.h"

namespace gossipod::cluster {

EventQueue::EventQueue(std::size_t message_bytes, std::size_t merge_above)
    : message_bytes_{message_bytes}, merge_above_{merge_above}, merge_at_{merge_above} {}

// An empty message takes memory too.
std::size_t EventQueue::cost(const WaitingEvent& event) {
  return sizeof(WaitingEvent) + sizeof(WaitingEvent::More) + event.more->data.size();
}

bool EventQueue::push(WaitingEvent event) {
  const Lock lock{mutex_};
  if (closed_) return true;
  bool fits = true;
  if (event.is_about_messages()) {
    const bool larger_limit = event.more->reliable || event.kind == Event::Kind::missed;
    const std::size_t most = larger_limit ? 2 * message_bytes_ : message_bytes_;
    // However large, the only one fits: or one that never could would be lost each time it is sent.
    fits = messages_ == 0 || message_bytes_waiting_ + cost(event) <= most;
    if (!fits && !replace_with_notice(event)) return false;
    ++messages_;
    message_bytes_waiting_ += cost(event);
    last_notice_ = event.kind == Event::Kind::missed ? event.more.get() : nullptr;
  }
  append(std::move(event));
  return fits;
}

void EventQueue::push_state(WaitingEvent event) {
  const Lock lock{mutex_};
  if (closed_) return;
  StateChanged& change = *event.more->change;
  if (const auto found = changes_.find(change.member); found != changes_.end()) {
    StateChanged* const waiting = found->second;
    const Merged merged = merge_changes(*waiting, std::move(change), changes_.size());
    if (merged == Merged::in_place) return;
    changes_.erase(found);
    const auto older = std::find_if(events_.rbegin(), events_.rend(), [&](const WaitingEvent& one) {
      return one.more && one.more->change.get() == waiting;
    });
    event.more->change = std::move(older->more->change);
    events_.erase(std::next(older).base());
    if (merged == Merged::nothing) return show_readiness();
  }
  changes_.emplace(event.more->change->member, event.more->change.get());
  append(std::move(event));
}

void EventQueue::append(WaitingEvent event) {
  if (events_.size() == events_.capacity() && next_ > events_.size() / 2) drop_taken();
  events_.push_back(std::move(event));
  if (events_.size() - next_ - messages_ > merge_at_) {
    drop_taken();
    merge_waiting(events_);
    merge_at_ = std::max(merge_above_, 2 * (events_.size() - messages_));
  }
  show_readiness();
  arrived_.notify_one();
}

// The application must learn of a dropped multicast message. Returns true if `event` has become a
// notice that has to be queued, and false if there is nothing to queue.
bool EventQueue::replace_with_notice(WaitingEvent& event) {
  if (event.kind == Event::Kind::message && !event.more->multicast) return false;
  const std::uint64_t count = event.kind == Event::Kind::missed ? event.more->missed : 1;
  if (last_notice_ != nullptr) {
    last_notice_->from = {};
    last_notice_->missed += count;
    return false;
  }
  event.kind = Event::Kind::missed;
  *event.more = {};
  event.more->missed = count;
  return true;
}

void EventQueue::reclaim_taken() {
  const Lock lock{mutex_};
  taken_any_.store(false, std::memory_order_relaxed);
  if (!empty()) {  // the others are not moved for it
    for (; given_up_ < next_; ++given_up_) events_[given_up_] = {};
    return;
  }
  free_all();  // most of a thousand nodes in one process have an empty queue
}

void EventQueue::drop_taken() {
  events_.erase(events_.begin(), events_.begin() + static_cast<std::ptrdiff_t>(next_));
  next_ = given_up_ = 0;
}

// Not shrink_to_fit(), which does nothing where exceptions are not compiled.
void EventQueue::free_all() {
  std::vector<WaitingEvent>{}.swap(events_);
  next_ = given_up_ = 0;
}

void EventQueue::close(bool keep) {
  const Lock lock{mutex_};
  closed_ = true;
  last_.clear();
  changes_.clear();
  last_notice_ = nullptr;
  for (; keep && next_ < events_.size(); ++next_) {
    last_.push_back(to_event(events_[next_]));
    events_[next_] = {};  // a message may be large
  }
  free_all();
  messages_ = 0;
  message_bytes_waiting_ = 0;
  show_readiness();
  arrived_.notify_all();
}

std::optional<Event> EventQueue::pop() { return take(Lock{mutex_}); }

std::optional<Event> EventQueue::pop(Duration longest) {
  Lock lock{mutex_};
  arrived_.wait_for(lock, bounded(longest), [&] { return closed_ || !empty(); });
  return take(std::move(lock));
}

std::optional<Event> EventQueue::take(Lock lock) {
  if (empty()) return std::nullopt;
  if (!last_.empty()) {
    Event event = std::move(last_.front());
    last_.pop_front();
    show_readiness();
    return event;
  }
  WaitingEvent& waiting = events_[next_++];
  taken_any_.store(true, std::memory_order_relaxed);
  if (empty()) merge_at_ = merge_above_;
  show_readiness();
  if (waiting.kind == Event::Kind::state_changed) changes_.erase(waiting.more->change->member);
  if (!waiting.is_about_messages()) return to_event(waiting);
  if (last_notice_ == waiting.more.get()) last_notice_ = nullptr;
  --messages_;
  message_bytes_waiting_ -= cost(waiting);
  const WaitingEvent message = std::move(waiting);
  lock.unlock();  // it may be large, and it refers to nobody
  return to_event(message);
}

std::size_t EventQueue::size() const {
  const Lock lock{mutex_};
  return events_.size() - next_ + last_.size();
}

int EventQueue::descriptor() {
  const Lock lock{mutex_};
  if (readable_.descriptor() < 0) {
    readable_ = runtime::ReadyFlag::open();
    show_readiness();
  }
  return readable_.descriptor();
}

void EventQueue::show_readiness() { readable_.set(!empty()); }

}  // namespace gossipod::cluster
