// Pending asynchronous operations, and a queue of their results.
//
// Each operation has exactly one result, which is allocated in advance. An operation that is
// destroyed without a result reports that memory ran out.
//
// Threads: thread-safe. Ownership: each Operation keeps Operations alive; neither owns the node.
#pragma once

#include <gossipod/c.h>
#include <gossipod/error.h>

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>

#include "runtime/posix/ready_flag.h"

namespace gossipod::capi {

// What a result may carry besides a number. At most one is set.
struct Attachment {
  std::shared_ptr<const gossipod_reply> reply{};
  std::shared_ptr<const gossipod_key_report> key_report{};
  std::unique_ptr<gossipod_query, void (*)(gossipod_query*)> query{nullptr, nullptr};
  std::optional<gossipod_stamp> stamp{};
};

struct Outcome : gossipod_done {
  Attachment attachment;
  Outcome* next = nullptr;  // in the queue
};

class Operation;

class Operations : public std::enable_shared_from_this<Operations> {
 public:
  Operations() = default;
  ~Operations();
  Operations(const Operations&) = delete;
  Operations& operator=(const Operations&) = delete;

  [[nodiscard]] std::shared_ptr<Operation> begin(std::uint64_t tag);
  // Cancels all operations with this tag.
  void cancel(std::uint64_t tag);

  // Readable while a result is queued. Created on first use; -1 if descriptors are exhausted.
  [[nodiscard]] int descriptor();
  // Returns the oldest result, or null.
  [[nodiscard]] std::unique_ptr<Outcome> next() noexcept;

 private:
  friend class Operation;
  using Running = std::multimap<std::uint64_t, std::stop_source>;
  void end(Running::iterator place, std::unique_ptr<Outcome> outcome) noexcept;
  void update_readiness() noexcept;

  std::mutex mutex_;
  Running running_;
  Outcome* first_ = nullptr;
  Outcome* last_ = nullptr;
  runtime::ReadyFlag readable_;
};

class Operation {
 public:
  Operation(std::shared_ptr<Operations> operations, std::uint64_t tag);
  ~Operation();
  Operation(const Operation&) = delete;
  Operation& operator=(const Operation&) = delete;

  [[nodiscard]] std::stop_token cancel() const { return place_->second.get_token(); }
  void succeed(std::int64_t number) noexcept;
  [[nodiscard]] Attachment& attachment() { return outcome_->attachment; }  // until completed
  void fail(const Error& error) noexcept;

 private:
  const std::shared_ptr<Operations> operations_;
  std::unique_ptr<Outcome> outcome_;  // null once completed
  Operations::Running::iterator place_;
};

}  // namespace gossipod::capi
