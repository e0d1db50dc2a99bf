#include "app/net/local_socket.h"

#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <cstring>

namespace gossipod::app {
namespace {

// Room for the sender and for the most descriptors that Linux passes in one message.
struct alignas(cmsghdr) ControlBuffer {
  std::array<char, CMSG_SPACE(sizeof(ucred)) + CMSG_SPACE(253 * sizeof(int))> bytes{};
};

}  // namespace

runtime::Fd connect_local(std::string_view path, int type) {
  sockaddr_un where{};
  if (path.size() >= sizeof where.sun_path) {
    errno = ENAMETOOLONG;
    return {};
  }
  where.sun_family = AF_UNIX;
  std::ranges::copy(path, where.sun_path);
  if (path.starts_with('@')) where.sun_path[0] = '\0';
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  runtime::Fd socket{::socket(AF_UNIX, type | SOCK_CLOEXEC, 0)};
  if (!socket || ::connect(socket.get(), reinterpret_cast<const sockaddr*>(&where), size) != 0)
    return {};
  return socket;
}

void notify_service_manager(std::string_view state, std::span<const runtime::Fd> descriptors) {
  const char* path = std::getenv("NOTIFY_SOCKET");
  const runtime::Fd socket = path == nullptr ? runtime::Fd{} : connect_local(path, SOCK_DGRAM);
  if (!socket) return;
  iovec text{const_cast<char*>(state.data()), state.size()};
  ControlBuffer control;
  msghdr header{};
  header.msg_iov = &text;
  header.msg_iovlen = 1;
  if (!descriptors.empty()) {
    std::vector<int> numbers(descriptors.size());
    std::ranges::transform(descriptors, numbers.begin(), &runtime::Fd::get);
    const auto size = static_cast<socklen_t>(numbers.size() * sizeof(int));
    header.msg_control = &control;
    header.msg_controllen = static_cast<socklen_t>(CMSG_SPACE(size));
    cmsghdr* const item = CMSG_FIRSTHDR(&header);
    item->cmsg_level = SOL_SOCKET;
    item->cmsg_type = SCM_RIGHTS;
    item->cmsg_len = static_cast<socklen_t>(CMSG_LEN(size));
    std::memcpy(CMSG_DATA(item), numbers.data(), size);
  }
  ::sendmsg(socket.get(), &header, MSG_NOSIGNAL);
}

LocalInbox::LocalInbox()
    : socket_{::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)} {
  const int on = 1;
  sockaddr_un own{};
  own.sun_family = AF_UNIX;
  auto* const address = reinterpret_cast<sockaddr*>(&own);
  socklen_t size = sizeof own;
  if (::setsockopt(descriptor(), SOL_SOCKET, SO_PASSCRED, &on, sizeof on) == 0 &&
      ::bind(descriptor(), address, sizeof own.sun_family) == 0 &&  // the kernel chooses the name
      ::getsockname(descriptor(), address, &size) == 0)
    name_ = '@' + std::string{&own.sun_path[1]};
}

std::optional<LocalInbox::Message> LocalInbox::receive() const {
  std::array<char, 16384> bytes;
  iovec text{bytes.data(), bytes.size()};
  ControlBuffer control;
  msghdr header{};
  header.msg_iov = &text;
  header.msg_iovlen = 1;
  header.msg_control = &control;
  header.msg_controllen = sizeof control;
  const ssize_t count = ::recvmsg(descriptor(), &header, MSG_CMSG_CLOEXEC);
  if (count < 0) return std::nullopt;
  Message message{std::string{bytes.data(), static_cast<std::size_t>(count)}};
  for (cmsghdr* item = CMSG_FIRSTHDR(&header); item != nullptr; item = CMSG_NXTHDR(&header, item)) {
    if (item->cmsg_type == SCM_CREDENTIALS)
      std::memcpy(&message.sender, CMSG_DATA(item), sizeof message.sender);
    if (item->cmsg_type != SCM_RIGHTS) continue;
    std::vector<int> numbers((item->cmsg_len - CMSG_LEN(0)) / sizeof(int));
    std::memcpy(numbers.data(), CMSG_DATA(item), numbers.size() * sizeof(int));
    for (const int number : numbers) message.descriptors.emplace_back(number);
  }
  return message;
}

}  // namespace gossipod::app
