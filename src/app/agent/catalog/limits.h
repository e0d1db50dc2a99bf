// Resource limits for HTTP and DNS clients. docs/limits.md describes what happens when one is
// exceeded.
#pragma once

#include <chrono>
#include <cstddef>

namespace gossipod::app::agent::client_limits {

inline constexpr std::size_t kib = 1024;

inline constexpr std::size_t http_connections = 256;
inline constexpr std::size_t header_bytes = 8 * kib;
inline constexpr std::size_t header_lines = 100;
inline constexpr std::size_t body_bytes = 64 * kib;
inline constexpr std::size_t state_body_bytes = kib * kib;            // fits a full map in hex
inline constexpr std::size_t unsent_response_bytes = 16 * kib * kib;  // total for all connections
inline constexpr std::chrono::seconds request_time{10};
inline constexpr std::chrono::seconds idle_time{60};
inline constexpr std::size_t members_per_page = 1000;
inline constexpr std::size_t instances_per_page = 1000;
inline constexpr std::size_t services_in_metrics = 100;
inline constexpr std::size_t wrong_tokens_per_second = 5;
inline constexpr std::size_t token_bytes_min = 16;
inline constexpr std::size_t token_bytes_max = 256;

inline constexpr std::size_t event_streams = 64;
inline constexpr std::size_t unread_stream_bytes = 256 * kib;
inline constexpr std::size_t events = 4096;
inline constexpr std::size_t message_bytes = 32 * kib;  // longer ones are reported by size and hash
inline constexpr std::size_t event_bytes = 2 * kib * kib;

inline constexpr std::size_t recorder_bytes = 2 * kib * kib;
inline constexpr std::size_t steps_per_member = 32;
inline constexpr std::size_t ports_tried_per_second = 8;

inline constexpr std::size_t reach_members = 32;
inline constexpr std::chrono::seconds reach_interval{10};

inline constexpr std::size_t dns_connections = 64;
inline constexpr std::chrono::seconds dns_idle_time{10};
inline constexpr std::size_t dns_refusals_per_second = 100;  // per network outside dns_allow
inline constexpr std::size_t dns_networks = 4096;

}  // namespace gossipod::app::agent::client_limits
