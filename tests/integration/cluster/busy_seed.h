// BusySeed: a proxy that rejects the first connections like an overloaded memberlist node. It
// alternates between closing without a response and resetting. Later connections are forwarded.
#pragma once

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <thread>

#include "support/descriptors.h"

namespace gossipod::test {

class BusySeed {
 public:
  BusySeed(std::uint16_t port, int busy_for) : listener_{::socket(AF_INET, SOCK_STREAM, 0)} {
    sockaddr_in where = loopback_address(0);
    socklen_t size = sizeof where;
    EXPECT_EQ(::bind(listener_, reinterpret_cast<sockaddr*>(&where), size), 0);
    EXPECT_EQ(::listen(listener_, 16), 0);
    EXPECT_EQ(::getsockname(listener_, reinterpret_cast<sockaddr*>(&where), &size), 0);
    address_ = "127.0.0.1:" + std::to_string(ntohs(where.sin_port));
    thread_ = std::thread{[this, port, busy_for] { run(port, busy_for); }};
  }
  ~BusySeed() {
    ::shutdown(listener_, SHUT_RDWR);  // ends accept()
    thread_.join();
    ::close(listener_);
  }
  BusySeed(const BusySeed&) = delete;
  BusySeed& operator=(const BusySeed&) = delete;
  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] int turned_away() const { return turned_away_; }

 private:
  void run(std::uint16_t port, int busy_for) {
    for (int caller; (caller = ::accept(listener_, nullptr, nullptr)) >= 0; ::close(caller)) {
      if (turned_away_ >= busy_for) {
        pass(caller, port);
      } else if (turned_away_++ % 2 == 0) {
        std::array<char, 4096> question{};
        static_cast<void>(::read(caller, question.data(), question.size()));
      } else {
        const linger now{1, 0};
        ::setsockopt(caller, SOL_SOCKET, SO_LINGER, &now, sizeof now);
      }
    }
  }

  // Forwards in both directions until both sides have closed.
  static void pass(int caller, std::uint16_t port) {
    const int node = ::socket(AF_INET, SOCK_STREAM, 0);
    const sockaddr_in where = loopback_address(port);
    EXPECT_EQ(::connect(node, reinterpret_cast<const sockaddr*>(&where), sizeof where), 0);
    std::array<pollfd, 2> ends{{{caller, POLLIN, 0}, {node, POLLIN, 0}}};
    while (ends[0].fd >= 0 || ends[1].fd >= 0) {
      if (::poll(ends.data(), ends.size(), 10'000) <= 0) break;
      for (std::size_t i = 0; i < 2; ++i) {
        if (ends[i].fd < 0 || ends[i].revents == 0) continue;
        const int other = i == 0 ? node : caller;
        std::array<char, 4096> bytes{};
        const ssize_t count = ::read(ends[i].fd, bytes.data(), bytes.size());
        if (count > 0 &&
            ::send(other, bytes.data(), static_cast<std::size_t>(count), MSG_NOSIGNAL) == count) {
          continue;
        }
        ::shutdown(other, SHUT_WR);
        ends[i].fd = -1;  // poll skips it
      }
    }
    ::close(node);
  }

  const int listener_;
  std::string address_;
  std::atomic<int> turned_away_{0};
  std::thread thread_;
};

}  // namespace gossipod::test
