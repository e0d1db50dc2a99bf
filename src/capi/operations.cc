#include "capi/operations.h"

#include <utility>

#include "capi/failures.h"

namespace gossipod::capi {

// Does not use the mutex or the descriptor. In a forked child the mutex may be locked forever, and
// reading the descriptor would affect the parent.
Operations::~Operations() {
  while (first_ != nullptr) delete std::exchange(first_, first_->next);
}

std::shared_ptr<Operation> Operations::begin(std::uint64_t tag) {
  return std::make_shared<Operation>(shared_from_this(), tag);
}

// request_stop() completes the operation synchronously, so it must run without the lock.
void Operations::cancel(std::uint64_t tag) {
  while (true) {
    std::stop_source found{std::nostopstate};
    {
      const std::scoped_lock lock{mutex_};
      const auto [first, last] = running_.equal_range(tag);
      for (auto at = first; at != last && !found.stop_possible(); ++at) {
        if (!at->second.stop_requested()) found = at->second;
      }
    }
    if (!found.stop_possible()) return;
    found.request_stop();
  }
}

void Operations::end(Running::iterator place, std::unique_ptr<Outcome> outcome) noexcept {
  const std::scoped_lock lock{mutex_};
  running_.erase(place);
  Outcome* const newest = outcome.release();
  (last_ != nullptr ? last_->next : first_) = newest;
  last_ = newest;
  update_readiness();
}

std::unique_ptr<Outcome> Operations::next() noexcept {
  const std::scoped_lock lock{mutex_};
  std::unique_ptr<Outcome> oldest{first_};
  if (oldest == nullptr) return nullptr;
  first_ = std::exchange(oldest->next, nullptr);
  if (first_ == nullptr) last_ = nullptr;
  update_readiness();
  return oldest;
}

int Operations::descriptor() {
  const std::scoped_lock lock{mutex_};
  if (readable_.descriptor() < 0) {
    readable_ = runtime::ReadyFlag::open();
    update_readiness();
  }
  return readable_.descriptor();
}

void Operations::update_readiness() noexcept { readable_.set(first_ != nullptr); }

Operation::Operation(std::shared_ptr<Operations> operations, std::uint64_t tag)
    : operations_{std::move(operations)}, outcome_{std::make_unique<Outcome>()} {
  outcome_->struct_size = sizeof(gossipod_done);
  outcome_->tag = tag;
  std::stop_source cancel;
  const std::scoped_lock lock{operations_->mutex_};
  place_ = operations_->running_.emplace(tag, std::move(cancel));
}

Operation::~Operation() {
  if (outcome_ != nullptr) fail(Error{Errc::system, {}, "out of memory"});
}

void Operation::succeed(std::int64_t number) noexcept {
  outcome_->number = number;
  operations_->end(place_, std::move(outcome_));
}

void Operation::fail(const Error& error) noexcept {
  capi::fail(&outcome_->error, error.code, error.field, error.detail);
  operations_->end(place_, std::move(outcome_));
}

}  // namespace gossipod::capi
