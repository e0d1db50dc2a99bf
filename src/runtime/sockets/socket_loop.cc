#include "runtime/sockets/socket_loop.h"

#include <gossipod/entropy.h>

#include <algorithm>
#include <utility>

#include "runtime/posix/sleep_time.h"
#include "runtime/sockets/foreign_watch.h"

namespace gossipod::runtime {
namespace {

// A sink whose link belongs to another component: it gets only its turns from this loop.
class DrivenSink final : public Turnable {
 public:
  DrivenSink(SocketLoop& loop, Sink& sink, std::uint32_t slot)
      : loop_{&loop}, sink_{&sink}, slot_{slot} {}

  void turn(TimePoint now) override {
    if (sink_ == nullptr || loop_->forked()) return;
    const auto self = shared_from_this();
    sink_->on_turn(now, true);
    if (loop_ != nullptr) loop_->schedule(*this);
  }
  void detach() override {
    if (loop_ == nullptr) return;
    std::exchange(loop_, nullptr)->forget(*this);
    sink_ = nullptr;
  }
  [[nodiscard]] TimePoint due() const override { return sink_->next_deadline(); }
  [[nodiscard]] Sink* sink() const override { return sink_; }
  [[nodiscard]] std::uint32_t slot() const override { return slot_; }

 private:
  SocketLoop* loop_;  // null: detached
  Sink* sink_;
  std::uint32_t slot_;
};

}  // namespace

using std::chrono::steady_clock;

SocketLoop::SocketLoop(Reactor& reactor)
    : reactor_{reactor},
      start_{steady_clock::now()},
      stream_buffer_{std::make_unique_for_overwrite<std::uint8_t[]>(stream_buffer_bytes)},
      lingerers_{[this] { reschedule_lingerers(); }},
      entropy_{system_entropy()} {
  links_.acquire();  // slot 0
}

SocketLoop::~SocketLoop() = default;

void SocketLoop::shut() {
  closed_ = true;
  // Tasks may own links, so they go first; and not under the lock.
  std::vector<std::function<void()>> posted;
  {
    const std::scoped_lock lock{mutex_};
    posted.swap(posted_);
  }
  posted.clear();
  const auto tasks = std::exchange(tasks_, {});
  for (const auto& [descriptor, watch] : foreign_) watch->stop();
  foreign_.clear();
  for (std::uint32_t slot = 0; slot < links_.all().size(); ++slot) {
    if (links_[slot] != nullptr) links_[slot]->detach();
  }
  lingerers_.reset_all();
}

// --- Time

TimePoint SocketLoop::read_clock() const {
  return TimePoint{std::chrono::duration_cast<Duration>(steady_clock::now() - start_) + slept_};
}

Duration SocketLoop::wall_clock_ahead() const {
  return std::chrono::system_clock::now().time_since_epoch() - read_clock().time_since_epoch();
}

void SocketLoop::begin_turn() {
  ++turns_;
  now_ = read_clock();
  if (slept_before_ && now_ < deadlines_.next()) return;
  const Duration all = slept();
  if (!slept_before_) slept_before_ = all;
  const Duration since = all - *slept_before_ - slept_;
  constexpr Duration noise = std::chrono::milliseconds{1};  // two clocks are not read at once
  if (since < noise) return;
  slept_ += since;
  now_ += since;
}

Duration SocketLoop::slept() const { return sleep_time(); }

// The timer is moved forward, and back only from where it would ring far too early: to wake an idle
// machine costs more than that. A little too early it may ring, and is set again: cheaper than
// moving it with every packet.
void SocketLoop::arm() {
  const TimePoint next = deadlines_.next();
  // In a forked child the reactor's timer may be shared with the parent.
  if (closed_ || next == armed_ || forked()) return;
  if (next == never) {
    armed_ = never;
    return reactor_.wake_never();
  }
  constexpr Duration far_too_early = std::chrono::milliseconds{100};
  if (next > armed_ && next < armed_ + far_too_early) return;
  armed_ = next;
  // The clock of the system ends before that of the protocol.
  constexpr Duration far = std::chrono::hours{24 * 365};
  const TimePoint now_or_later = std::clamp(next, TimePoint{slept_}, TimePoint{slept_ + far});
  const Duration after = now_or_later.time_since_epoch() - slept_;
  reactor_.wake_at(start_ + std::chrono::duration_cast<steady_clock::duration>(after));
}

void SocketLoop::on_timer() {
  Turn turn{*this};
  armed_ = never;
  run_due();
  arm();
}

void SocketLoop::run_due() {
  auto due = std::exchange(due_, {});
  while (deadlines_.next() <= now_) {
    const std::uint32_t slot = deadlines_.top();
    deadlines_.pop();
    if (slot == lingerers_slot) {
      lingerers_.on_deadline(now_);
      deadlines_.set(lingerers_slot, lingerers_.next_deadline());
    } else {
      due.push_back(links_[slot]->shared_from_this());
    }
  }
  for (const auto& link : due) {
    link->turn(now_);
    // There may be hundreds, and whoever has posted something waits for it.
    if (has_posted_.load(std::memory_order_relaxed)) run_tasks();
  }
  due.clear();
  if (due.capacity() > due_.capacity()) due_ = std::move(due);
}

// --- Links

std::shared_ptr<Turnable> SocketLoop::drive(Sink& sink) {
  auto driven = std::make_shared<DrivenSink>(*this, sink, links_.acquire());
  enter(*driven, sink);
  schedule(*driven);
  return driven;
}

void SocketLoop::enter(Turnable& link, Sink& sink) {
  links_[link.slot()] = &link;
  sinks_.emplace(&sink, &link);
  due_.reserve(links_.all().capacity());  // all may be due at once
}

void SocketLoop::forget(Turnable& link) {
  deadlines_.set(link.slot(), never);
  sinks_.erase(link.sink());
  links_.release(link.slot()) = nullptr;
  arm();
}

void SocketLoop::reschedule(Sink& sink) {
  if (const auto found = sinks_.find(&sink); found != sinks_.end()) schedule(*found->second);
}

void SocketLoop::schedule(Turnable& link) {
  deadlines_.set(link.slot(), link.due());
  arm();
}

bool SocketLoop::linger(const std::shared_ptr<SocketStream>& stream) {
  const std::size_t nodes = links_.size() - 1;  // slot 0 is none
  const bool had_room = lingerers_.add(now(), stream, nodes);
  reschedule_lingerers();
  return had_room;
}

void SocketLoop::reschedule_lingerers() {
  deadlines_.set(lingerers_slot, lingerers_.next_deadline());
  arm();
}

// --- Tasks

bool SocketLoop::post(std::function<void()> task) {
  const std::scoped_lock lock{mutex_};
  posted_.push_back(std::move(task));
  has_posted_.store(true, std::memory_order_relaxed);
  return posted_.size() == 1;
}

// Those that were posted before. One by one, because a task may turn the loop, or end it.
void SocketLoop::run_tasks() {
  {
    const std::scoped_lock lock{mutex_};
    for (auto& task : posted_) tasks_.push_back(std::move(task));
    posted_.clear();
    has_posted_.store(false, std::memory_order_relaxed);
  }
  Turn turn{*this};  // only now, so that no message is dated before the call that posted it
  for (std::size_t left = tasks_.size(); left > 0 && !tasks_.empty(); --left) {
    const auto task = std::move(tasks_.front());
    tasks_.pop_front();
    task();
  }
}

// --- Descriptors of others

Result<void> SocketLoop::watch(int descriptor, Loop::Interest interest,
                               std::function<void(Loop::Interest)> ready) {
  unwatch(descriptor);
  const auto watch = std::make_shared<ForeignWatch>(*this, interest, std::move(ready));
  if (auto started = watch->start(descriptor); !started) return started;
  foreign_.emplace(descriptor, watch);
  return {};
}

void SocketLoop::unwatch(int descriptor) {
  const auto found = foreign_.find(descriptor);
  if (found == foreign_.end()) return;
  const auto watch = std::move(found->second);
  foreign_.erase(found);
  watch->stop();
}

}  // namespace gossipod::runtime
