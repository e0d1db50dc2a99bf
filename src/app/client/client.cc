#include "app/client/client.h"

#include <poll.h>
#include <sys/signalfd.h>
#include <sys/time.h>

#include <array>
#include <cerrno>
#include <csignal>

#include "app/net/socket_address.h"

namespace gossipod::app::client {
namespace {

Error hung_up() { return {Errc::connection_failed, "", "client closed"}; }
Error too_slow() { return {Errc::timed_out, "", "i/o timeout"}; }

Result<runtime::Fd> dial(std::string_view text) {
  const auto addresses = SocketAddress::resolve(text);
  if (!addresses) return addresses.error();
  std::optional<Error> first;
  for (const SocketAddress& address : *addresses) {
    runtime::Fd socket{::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0)};
    const timeval patience{limits::rpc_patience_seconds, 0};  // holds for connect too
    if (socket &&
        ::setsockopt(socket.get(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience)) == 0 &&
        ::connect(socket.get(), address.get(), address.size) == 0) {
      return socket;
    }
    if (!first)
      first = address.failure("dial", "connect", errno == EINPROGRESS ? ETIMEDOUT : errno);
  }
  return *first;
}

}  // namespace

Result<Client> Client::connect(std::string_view address, const std::string& token) {
  auto socket = dial(address);
  if (!socket) return socket.error();
  Client client{*std::move(socket)};
  auto greeted = client.call(rpc::HandshakeRequest{rpc::protocol_version});
  if (greeted && !token.empty()) greeted = client.call(rpc::AuthRequest{token});
  if (!greeted) return greeted.error();
  client.admitted_ = true;
  return client;
}

void Client::catch_interrupt() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  interrupt_ = runtime::Fd{::signalfd(-1, &signals, SFD_CLOEXEC)};
  if (interrupt_) ::sigprocmask(SIG_BLOCK, &signals, nullptr);
}

Result<std::optional<rpc::QueryRecord>> Client::next_reply() {
  if (const auto header = receive<rpc::ResponseHeader>(); !header) return header.error();
  auto record = receive<rpc::QueryRecord>();
  if (!record) return record.error();
  // Serf may send nameless replies just before "done".
  if (record->type == "done" || record->from.empty()) return std::optional<rpc::QueryRecord>{};
  return std::optional{*std::move(record)};
}

bool Client::body_follows(const rpc::ResponseHeader& header) {
  return header.error != rpc::handshake_required && header.error != rpc::auth_required &&
         header.error != rpc::unsupported_command;
}

Result<void> Client::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return errno == EAGAIN ? too_slow() : hung_up();
    bytes.remove_prefix(static_cast<std::size_t>(size));
  }
  return {};
}

Result<Bytes> Client::next_value() {
  while (true) {
    auto value = values_.next(limits::rpc_response_bytes_max);
    if (!value || !value->empty()) return value;

    std::array watched{pollfd{socket_.get(), POLLIN, 0}, pollfd{interrupt_.get(), POLLIN, 0}};
    const int longest_ms = admitted_ ? -1 : static_cast<int>(limits::rpc_patience_seconds * 1000);
    const int ready = ::poll(watched.data(), watched.size(), longest_ms);
    if (ready < 0 && errno == EINTR) continue;
    if (ready == 0) return too_slow();
    if (watched[1].revents != 0) return Error{Errc::cancelled, "", "interrupted"};

    std::array<char, 16384> chunk{};
    const ssize_t size = ::recv(socket_.get(), chunk.data(), chunk.size(), 0);
    if (size <= 0) return hung_up();
    values_.append({chunk.data(), static_cast<std::size_t>(size)});
  }
}

}  // namespace gossipod::app::client
