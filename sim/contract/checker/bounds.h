// The numbers in docs/delivery.md and docs/state.md. They are copied from the manual and not taken
// from limits.h, so that a change to the product cannot loosen a check.
#pragma once

#include <cstdint>

#include "history.h"

namespace gossipod::sim::contract::bounds {

inline constexpr Seconds delivery = 5;
inline constexpr Seconds degraded_delivery = 30;
inline constexpr Seconds good_latency = 0.05;
inline constexpr Seconds outage = 30;
inline constexpr Seconds late_join = 5;
inline constexpr Seconds report = 30;
inline constexpr Seconds passing_on = 30;
inline constexpr Seconds report_by_others = 120;
inline constexpr Seconds longest_outage = 15 * 60;
inline constexpr Seconds leave = 5;
inline constexpr std::uint64_t smallest_mtu = 512;
inline constexpr std::uint64_t backlog_bytes = 8 << 20;
inline constexpr std::uint64_t stored_bytes = 96;  // per message
inline constexpr Seconds free_backlog_time = 1;
inline constexpr double shared_window = 96;
inline constexpr double window_min = 8;
inline constexpr double window_max = 48;
inline constexpr std::size_t waiting_calls = 4096;
inline constexpr Seconds time_in_relay = 0.25;
inline constexpr Seconds sender_patience = 5;
inline constexpr Seconds skip_after_join_call = 1;
inline constexpr Seconds leave_without_progress = 40;
inline constexpr double link_intervals = 30;
inline constexpr double intervals_per_member = 2;  // if TCP is blocked somewhere
inline constexpr double loss_factor = 4;
inline constexpr double highest_loss = 0.3;
inline constexpr Seconds change_with_small_mtu = 1;
inline constexpr Seconds write_without_faults = 1;
inline constexpr Seconds median_write_under_loss = 0.1;
inline constexpr Seconds age_resolution = 1e-3;

// Where the manual has no number.
inline constexpr Seconds at_once = 0.1;
inline constexpr Seconds rounding = 1e-6;
inline constexpr std::size_t samples_for_median = 60;
inline constexpr Seconds tcp_retransmission = 0.2;
inline constexpr Seconds same_sample = 0.01;
inline constexpr Seconds usual_latency = 0.001;     // without a fault that adds some
inline constexpr double hops = 3;                   // at least: through a relay and a member
inline constexpr std::uint64_t event_bytes = 1024;  // the most that an event adds to its payload
inline constexpr std::uint64_t message_bytes = 64;  // what a message adds to its payload when sent
inline constexpr double wire_overhead = 1.25;       // of full packets
inline constexpr double packet_bytes = 400;         // of messages, in the smallest packet
inline constexpr std::uint64_t small_map_bytes = 200;  // fits into any packet

}  // namespace gossipod::sim::contract::bounds
