// CheckDefinition: what a health check does, and how often.
#pragma once

#include <gossipod/time.h>

#include <chrono>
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

}  // namespace gossipod::app
