#include "app/agent/join_status.h"

#include "app/net/on_io.h"

namespace gossipod::app::agent {

void JoinStatus::start(const Settings& settings) {
  started_ = true;
  in_start_join_ = !settings.start_join.empty();
  awaits_seed_ = in_start_join_ || !settings.retry_join.empty();
  done_waiting_ = done_waiting_ || settings.blind_max == Duration{};
  call_after(timer_, settings.blind_max, [this] {
    done_waiting_ = true;
    update();
  });
  update();
}

void JoinStatus::on_record(Fact::Id id) {
  if (id == Fact::Id::joined) {
    done_waiting_ = true;
  } else if (id == Fact::Id::serf_rejoining || id == Fact::Id::serf_rejoined) {
    awaits_snapshot_ = id == Fact::Id::serf_rejoining;
  } else if (id == Fact::Id::name_in_use || id == Fact::Id::name_released) {
    name_in_use_ = id == Fact::Id::name_in_use;
  }
  update();
}

void JoinStatus::on_start_join_done() {
  in_start_join_ = false;
  update();
}

void JoinStatus::on_only_seed() {
  awaits_seed_ = false;
  update();
}

void JoinStatus::update() {
  if (!started_) return;
  State next = State::joined;
  if (in_start_join_ || (!done_waiting_ && (awaits_seed_ || awaits_snapshot_)))
    next = State::joining;
  if (name_in_use_) next = State::name_in_use;
  if (std::exchange(state_, next) != next) on_change_(next);
}

}  // namespace gossipod::app::agent
