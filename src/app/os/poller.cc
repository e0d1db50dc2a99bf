#include "app/os/poller.h"

#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <span>
#include <system_error>

namespace gossipod::app {
namespace {

int or_throw(int result) {
  if (result < 0) throw std::system_error{errno, std::generic_category(), "event loop"};
  return result;
}

}  // namespace

void Poller::Wait::start(Time deadline, std::initializer_list<Interest> interests,
                         std::function<void()> call) {
  cancel();
  id_ = ++poller_.last_id_;
  deadline_ = deadline;
  call_ = std::move(call);
  for (const auto& [descriptor, write] : interests) {
    if (descriptor < 0) continue;
    epoll_event event{.events = write ? EPOLLOUT : EPOLLIN, .data = {.u64 = id_}};
    if (epoll_ctl(poller_.descriptor(), EPOLL_CTL_ADD, descriptor, &event) == 0) {
      descriptors_.push_back(descriptor);
    } else {  // the kernel is out of watches, so poll
      deadline_ = std::min(deadline_, after(std::chrono::milliseconds{20}));
    }
  }
  poller_.waits_[id_] = this;
  const auto place = poller_.deadlines_.emplace(deadline_, id_).first;
  if (place == poller_.deadlines_.begin()) poller_.arm_timer();
}

void Poller::Wait::cancel() {
  for (const int descriptor : descriptors_)
    epoll_ctl(poller_.descriptor(), EPOLL_CTL_DEL, descriptor, nullptr);
  descriptors_.clear();
  poller_.waits_.erase(id_);
  poller_.deadlines_.erase({deadline_, id_});
}

Poller::Poller()
    : epoll_{or_throw(epoll_create1(EPOLL_CLOEXEC))},
      timer_{or_throw(timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK))} {
  epoll_event event{.events = EPOLLIN, .data = {.u64 = 0}};  // no Wait has this id
  or_throw(epoll_ctl(descriptor(), EPOLL_CTL_ADD, timer_.get(), &event));
}

Poller::Time Poller::after(Duration time, Time from) {
  return from + std::min<Duration>(time, Time::max() - from);
}

void Poller::run_ready() {
  constexpr int timers_max = 8;  // each may start a process
  std::array<epoll_event, 64> events{};
  const int count = std::max(0, epoll_wait(descriptor(), events.data(), events.size(), 0));
  for (const epoll_event& event : std::span{events}.first(static_cast<std::size_t>(count)))
    fire(event.data.u64);
  for (int left = timers_max; left > 0 && !deadlines_.empty(); --left) {
    const auto [deadline, id] = *deadlines_.begin();
    if (deadline > now()) break;
    fire(id);
  }
  arm_timer();
}

void Poller::fire(std::uint64_t id) {
  const auto found = waits_.find(id);
  if (found == waits_.end()) return;
  Wait& wait = *found->second;
  wait.cancel();
  std::exchange(wait.call_, nullptr)();
}

void Poller::arm_timer() {
  constexpr std::chrono::seconds second{1};
  itimerspec setting{};  // zero disarms it
  if (!deadlines_.empty()) {
    const auto left = std::clamp<Duration>(deadlines_.begin()->first - now(), Duration{1},
                                           std::chrono::hours{24});
    setting.it_value.tv_sec = left / second;
    setting.it_value.tv_nsec = (left % second).count();
  }
  timerfd_settime(timer_.get(), 0, &setting, nullptr);
}

PollerThread::PollerThread(int descriptor, std::function<void()> on_readable)
    : stop_{or_throw(eventfd(0, EFD_CLOEXEC))},
      thread_{[this, descriptor, call = std::move(on_readable)] {
        std::array<pollfd, 2> polled{{{descriptor, POLLIN, 0}, {stop_.get(), POLLIN, 0}}};
        while (poll(polled.data(), polled.size(), -1) < 0 || polled[1].revents == 0) call();
      }} {}

PollerThread::~PollerThread() {
  eventfd_write(stop_.get(), 1);
  thread_.join();
}

}  // namespace gossipod::app
