// A health check's definition, its validation, and the result of one run. Nothing here does I/O.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::app {

struct CheckDefinition {
  enum class Kind : std::uint8_t { http, tcp, command };

  Kind kind = Kind::tcp;
  std::string target{};             // a URL, HOST:PORT or a shell command
  std::vector<std::string> args{};  // a command that runs without a shell, instead of `target`
  std::string method = "GET";
  std::vector<std::pair<std::string, std::string>> headers{};
  std::string body{};
  bool tls_skip_verify = false;
  std::string tls_server_name{};  // for SNI and verification; empty: the URL's host
  Duration interval = std::chrono::seconds{10};
  Duration timeout = std::chrono::seconds{5};
  // The number of consecutive results that change the health.
  int success_before_passing = 1;
  int failures_before_critical = 1;

  [[nodiscard]] bool uses_tls() const {
    return kind == Kind::http && target.starts_with("https://");
  }

  friend bool operator==(const CheckDefinition&, const CheckDefinition&) = default;
};

inline constexpr std::size_t check_output_bytes_max = 4096;

struct CheckResult {
  bool passed = false;
  // Raw bytes. The first line is the HTTP status line, the command's exit status or the error. The
  // start of the body or the end of the command's output follows.
  std::string output;
  std::string warning{};     // for the log; HealthWatch omits repetitions
  unsigned http_status = 0;  // 0 without a complete HTTP response
};

struct CheckTarget {
  std::string host;  // a name, or an IP address without brackets
  std::uint16_t port = 0;
  std::string authority{};  // the Host header
  std::string path{};       // including the query
};

// Both fail with invalid_config; the detail names the cause and the remedy.
// Parses the target of a TCP or HTTP check.
[[nodiscard]] Result<CheckTarget> parse_check_target(const CheckDefinition& check);
// Validates the target and the HTTP request; the parsers of flags and files check the rest.
[[nodiscard]] Result<void> validate_check(const CheckDefinition& check);

}  // namespace gossipod::app
