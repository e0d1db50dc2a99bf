#include "cluster/join/join.h"

#include <algorithm>
#include <utility>

namespace gossipod::cluster {
namespace {

const char* unfinished_text(Errc reason) {
  switch (reason) {
    case Errc::timed_out:
      return "timed out";
    case Errc::cancelled:
      return "the join was cancelled before the seed responded";
    default:
      return "the node stopped before the seed responded";
  }
}

// Formats the error for a message that already names the seed.
std::string reason(const Seed& seed, const Error& error) {
  const bool is_about_seed =
      error.field == seed.address || (seed.place && error.field == to_string(seed.place->endpoint));
  return to_string(is_about_seed ? Error{error.code, {}, error.detail} : error);
}

}  // namespace

Join::Join(std::vector<Seed> seeds, const JoinOptions& options, Done done)
    : Pending{std::move(done)}, at_once_{options.at_once}, grace_{options.grace} {
  rows_.reserve(seeds.size());
  for (Seed& seed : seeds) {
    Row& row = rows_.emplace_back(Row{std::move(seed), 0, false, std::nullopt, std::nullopt});
    if (row.seed.place) {
      const Place& place = *row.seed.place;
      row.attempts = 1;
      waiting_.push_back(
          {rows_.size() - 1, place.host.empty() ? std::optional{place.endpoint} : std::nullopt});
    } else {
      row.settle(row.seed.place.error());
    }
  }
  if (at_once_ == 0) {
    complete(Error{Errc::invalid_config, "at_once", "must be greater than zero"});
  } else if (rows_.empty()) {
    complete(Error{Errc::invalid_address, "seeds", "at least one is required"});
  } else if (waiting_.empty()) {
    complete(all_errors(Errc::invalid_address));
  }
}

// Records the result of one attempt.
void Join::Row::settle(std::optional<Error> what, bool is_self) {
  if (attempts > 0) --attempts;
  if (settled) return;
  settled = !what || attempts == 0;
  (is_self ? has_self : has_others) = true;
  if (!what) {
    error.reset();
  } else if (!error || what->code == Errc::name_taken || what->code == Errc::invalid_config) {
    error = std::move(what);
  } else {
    error->detail += "; " + reason(seed, *what);  // another address of the same host
  }
}

void Join::Row::give_up(Errc code, std::string text) {
  if (settled) return;
  settled = has_others = true;
  // Every retry reported a name conflict, which is more informative than the timeout.
  if (delayed && delayed->code == Errc::name_taken && code == Errc::timed_out) {
    error = delayed;
    return;
  }
  if (error && error->code == Errc::invalid_config && code == Errc::timed_out) return;
  for (const auto& why : {error, delayed}) {
    if (why) text += "; " + reason(seed, *why);
  }
  error = Error{code, seed.address, std::move(text)};
}

void Join::start(Engine& engine, Timers& timers, Addresses& addresses) {
  engine_ = &engine;
  timers_ = &timers;
  addresses_ = &addresses;
  for (const Row& row : rows_) addresses.add_seed(row.seed);
  start_attempts();
}

// The callbacks keep this object alive, and run only while the node exists.
void Join::start_attempts() {
  if (starting_) return;  // re-entered by a synchronous result
  starting_ = true;
  while (!given_up() && !waiting_.empty() && running_ < at_once_) {
    const auto [index, where] = waiting_.front();
    waiting_.pop_front();
    ++running_;
    where ? contact(index, *where) : resolve(index);
  }
  starting_ = false;
  if (given_up() && !std::exchange(waiting_, {}).empty()) addresses_->retry_seeds();
}

void Join::contact(std::size_t index, const Endpoint& where) {
  const Seed& seed = rows_[index].seed;
  if (engine_->is_own(where)) {
    return on_result(index,
                     Error{Errc::no_seed_answered, seed.address, "resolves only to this node"},
                     /*is_self=*/true);
  }
  // Once the seed has closed a connection, this attempt does not count towards `at_once`.
  auto on_event = [this, self = shared_from_this(), index,
                   closed = false](const swim::Event& event) mutable {
    if (event.kind != swim::Event::Kind::delayed) {
      if (closed) {
        --rows_[index].closed;
        ++running_;
      }
      return on_result(index, event.error, event.reached_self);
    }
    if (event.error->code == Errc::busy && !std::exchange(closed, true)) {
      ++rows_[index].closed;
      --running_;
    }
    complete_if([&] {
      rows_[index].delayed = event.error;
      return outcome_if_decided();
    });
    start_attempts();
  };
  engine_->operate(std::move(on_event), &swim::Node::join, Peer{where, seed.name});
}

void Join::resolve(std::size_t index) {
  const auto self = shared_from_this();
  const auto done = [this, self, index](const Result<std::vector<Endpoint>>& found) {
    if (!found) return on_result(index, found.error());
    // A name may resolve to the whole cluster, including this node.
    std::vector<Endpoint> others = *found;
    std::erase_if(others, [&](const Endpoint& endpoint) { return engine_->is_own(endpoint); });
    if (others.size() < found->size()) mark_self(index);
    if (others.empty()) return contact(index, found->front());
    for (const Endpoint& endpoint : others) waiting_.push_back({index, endpoint});
    rows_[index].attempts += others.size() - 1;  // the lookup counted as one
    --running_;
    start_attempts();
  };
  addresses_->resolve(
      *rows_[index].seed.place, [this, self] { return !given_up(); }, done);
}

void Join::mark_self(std::size_t index) {
  complete_if([&]() -> std::optional<Result<JoinReport>> {
    rows_[index].has_self = true;
    return std::nullopt;
  });
}

void Join::on_result(std::size_t index, std::optional<Error> error, bool is_self) {
  --running_;
  if (error && error->code == Errc::stopped) give_up(Errc::stopped);
  const bool succeeded = !error;
  if (succeeded) ++successes_;
  const bool over = complete_if([&] {
    rows_[index].settle(std::move(error), is_self);
    return outcome_if_decided();
  });
  if (succeeded && !over) wait_for_others();
  start_attempts();
}

std::optional<Result<JoinReport>> Join::outcome_if_decided() {
  const bool decided = std::ranges::all_of(rows_, [&](const Row& row) {
    return row.settled || (successes_ > 0 && row.closed == row.attempts);
  });
  if (!decided) return std::nullopt;
  return outcome_so_far();
}

Result<JoinReport> Join::outcome_so_far() {
  for (Row& row : rows_) row.give_up(Errc::timed_out, "no response yet");
  return outcome();
}

// The node has joined, so silent seeds may delay the caller only by the grace period.
void Join::wait_for_others() {
  timers_->call_in(grace_, [this, self = shared_from_this(), seen = successes_] {
    if (seen != successes_) return;  // a later response restarted the grace period
    complete_if([&] { return std::optional{outcome_so_far()}; });
  });
}

Result<JoinReport> Join::unfinished(Errc reason) {
  for (Row& row : rows_) row.give_up(reason, unfinished_text(reason));
  return outcome();
}

// One contacted seed makes the join a success, regardless of the other seeds' errors.
Result<JoinReport> Join::outcome() const {
  JoinReport report;
  for (const Row& row : rows_) {
    const bool only_self = row.error && row.has_self && row.seed.may_be_self;
    if (only_self) report.seeds.push_back({row.seed.address + "+self", std::nullopt});
    const auto error = row.error ? std::optional{with_peer_in_detail(*row.error)} : std::nullopt;
    if (!only_self || row.has_others) report.seeds.push_back({row.seed.address, error});
  }
  if (std::ranges::any_of(rows_, [](const Row& row) { return !row.error; })) return report;
  for (const Errc ended :
       {Errc::stopped, Errc::cancelled, Errc::left, Errc::invalid_config, Errc::name_taken}) {
    for (const Row& row : rows_) {
      if (row.error->code == ended) return *row.error;
    }
  }
  if (report.contacted() > 0) return report;  // only this node, through "+self"
  return all_errors(Errc::no_seed_answered);
}

// "first seed: reason; second seed: reason", without duplicates.
Error Join::all_errors(Errc code) const {
  Error all{code, rows_.front().seed.address, {}};
  for (auto row = rows_.begin(); row != rows_.end(); ++row) {
    const auto same = [&](const Row& other) { return other.seed.address == row->seed.address; };
    if (std::any_of(rows_.begin(), row, same)) continue;
    if (row != rows_.begin()) all.detail += "; " + row->seed.address + ": ";
    all.detail += reason(row->seed, *row->error);
  }
  return all;
}

}  // namespace gossipod::cluster
