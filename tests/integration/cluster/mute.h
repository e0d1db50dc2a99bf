// Mute: a listener that never accepts: the system completes the connection, nobody answers.
#pragma once

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <string>

#include "support/descriptors.h"

namespace gossipod::test {

class Mute {
 public:
  Mute() : socket_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)} {
    sockaddr_in where = loopback_address(0);
    socklen_t size = sizeof where;
    EXPECT_EQ(::bind(socket_, reinterpret_cast<sockaddr*>(&where), size), 0);
    EXPECT_EQ(::listen(socket_, 64), 0);
    EXPECT_EQ(::getsockname(socket_, reinterpret_cast<sockaddr*>(&where), &size), 0);
    address_ = "127.0.0.1:" + std::to_string(ntohs(where.sin_port));
  }
  ~Mute() { ::close(socket_); }
  Mute(const Mute&) = delete;
  Mute& operator=(const Mute&) = delete;
  [[nodiscard]] const std::string& address() const { return address_; }
  // Somebody waits to be accepted.
  [[nodiscard]] bool connected() const {
    pollfd wait{socket_, POLLIN, 0};
    return ::poll(&wait, 1, 0) == 1;
  }

 private:
  int socket_;
  std::string address_;
};

}  // namespace gossipod::test
