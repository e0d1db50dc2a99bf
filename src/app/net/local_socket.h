// Unix sockets for system services: syslog and the service manager.
#pragma once

#include <sys/socket.h>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

// A leading @ denotes an abstract socket. On failure, returns an empty Fd and sets errno.
[[nodiscard]] runtime::Fd connect_local(std::string_view path, int type);

// Like sd_notify(3). Does nothing unless NOTIFY_SOCKET is set.
void notify_service_manager(std::string_view state, std::span<const runtime::Fd> descriptors = {});

// A datagram socket with an abstract name. Any local process can send to it, so check the sender.
class LocalInbox {
 public:
  struct Message {
    std::string text{};
    ucred sender{};
    std::vector<runtime::Fd> descriptors{};
  };

  LocalInbox();
  // "@" and five hex digits; empty if the socket could not be opened.
  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] int descriptor() const { return socket_.get(); }
  [[nodiscard]] std::optional<Message> receive() const;  // does not block

 private:
  runtime::Fd socket_;
  std::string name_;
};

}  // namespace gossipod::app
