#include "app/client/client.h"

#include <poll.h>
#include <pwd.h>
#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <format>

#include "app/net/local_peers.h"
#include "app/net/socket_address.h"
#include "app/net/tcp_listeners.h"

namespace gossipod::app::client {
namespace {

constexpr std::string_view default_address = "127.0.0.1:7373";

Error connection_closed() { return {Errc::connection_failed, "", "client closed"}; }
Error io_timeout() { return {Errc::timed_out, "", "i/o timeout"}; }

Result<runtime::Fd> dial(std::string_view text) {
  const auto addresses = SocketAddress::resolve(text);
  if (!addresses) return addresses.error();
  std::optional<Error> first;
  for (const SocketAddress& address : *addresses) {
    runtime::Fd socket{::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0)};
    const timeval timeout{limits::rpc_patience_seconds, 0};  // also applies to connect()
    if (socket &&
        ::setsockopt(socket.get(), SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) == 0 &&
        ::connect(socket.get(), address.get(), address.size) == 0) {
      return socket;
    }
    if (!first)
      first = address.failure("dial", "connect", errno == EINPROGRESS ? ETIMEDOUT : errno);
  }
  return *first;
}

// True if only root or the current user listens there. This only chooses between two agents, since
// the listener can change before the connection is made.
bool has_own_listener(const Endpoint& endpoint) {
  bool found = false;
  for (const TcpListener& listener : tcp_listeners().value_or(std::vector<TcpListener>{})) {
    if (!listener.serves(endpoint)) continue;
    if (!is_root_or_self(listener.owner)) return false;
    found = true;
  }
  return found;
}

// Starting the unit must not redirect the clients of the user's own agent, and another user who
// listens on the port must not redirect those of the unit.
Result<runtime::Fd> dial_local_agent() {
  const std::string unit_socket = "/run/gossipod/rpc.sock";
  const Endpoint endpoint = Endpoint::from_ip("127.0.0.1", 7373).value();
  const int refusal = ::access(unit_socket.c_str(), W_OK) == 0 ? 0 : errno;
  if (refusal == 0 && !has_own_listener(endpoint)) {
    if (auto socket = dial("unix:" + unit_socket)) return socket;
  }
  auto port = dial(default_address);
  if (port || refusal == ENOENT) return port;
  auto socket = dial("unix:" + unit_socket);
  if (socket || refusal != EACCES) return socket;
  Error error = socket.error();
  error.detail += "; use sudo, or join the group gossipod";
  return error;
}

std::optional<Error> distrust_of(int connection) {
  SocketAddress own;
  // Only root and the unit's user can create the unit's socket.
  if (::getsockname(connection, own.get(), &own.size) == 0 && own.is_unix()) return std::nullopt;
  const auto user = LocalPeers{}.user_of(connection);
  if (is_root_or_self(user)) return std::nullopt;
  if (const passwd* const service = ::getpwnam("gossipod");
      service != nullptr && user == service->pw_uid)
    return std::nullopt;
  return Error{
      Errc::connection_failed, "",
      std::format("{0} belongs to {1}, not to root, you or the user gossipod; if you trust "
                  "it with secrets, pass -rpc-addr={0} or set SERF_RPC_ADDR",
                  default_address, user ? std::format("user {}", *user) : "an unknown user")};
}

}  // namespace

Result<Client> Client::connect(std::optional<std::string_view> address, const std::string& token) {
  auto socket = address ? dial(*address) : dial_local_agent();
  if (!socket) return socket.error();
  Client client{*std::move(socket)};
  auto handshake = client.call(rpc::HandshakeRequest{rpc::protocol_version});
  // The handshake has no secret, and its response shows that the connection has been accepted.
  if (!address) client.distrust_ = distrust_of(client.socket_.get());
  if (!handshake && handshake.error().code == Errc::timed_out && client.distrust_)
    return Error{Errc::timed_out, "", "i/o timeout; " + client.distrust_->detail};
  if (handshake && !token.empty()) handshake = client.call(rpc::AuthRequest{token});
  if (!handshake) return handshake.error();
  client.connected_ = true;
  return client;
}

void Client::begin_endless_output() {
  std::signal(SIGINT, [](int) { ::_exit(0); });
  Signals::unblock(Signals::Set::interrupt);
  output_ = STDOUT_FILENO;
}

Result<rpc::QueryRecord> Client::next_reply() {
  if (const auto header = receive<rpc::ResponseHeader>(); !header) return header.error();
  auto record = receive<rpc::QueryRecord>();
  // Serf may send replies without a sender just before "done".
  if (record && record->from.empty()) record->type = "done";
  return record;
}

bool Client::body_follows(const rpc::ResponseHeader& header) {
  return header.error != rpc::handshake_required && header.error != rpc::auth_required &&
         header.error != rpc::unsupported_command;
}

Result<void> Client::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = ::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return errno == EAGAIN ? io_timeout() : connection_closed();
    bytes.remove_prefix(static_cast<std::size_t>(size));
  }
  return {};
}

Result<Bytes> Client::next_value() {
  while (true) {
    auto value = values_.next(limits::rpc_response_bytes_max);
    if (!value || !value->empty()) return value;

    std::array watched{pollfd{socket_.get(), POLLIN, 0},
                       pollfd{interrupt_ ? interrupt_->descriptor() : -1, POLLIN, 0},
                       pollfd{output_, 0, 0}};
    const int timeout_ms = connected_ ? -1 : static_cast<int>(limits::rpc_patience_seconds * 1000);
    const int ready = ::poll(watched.data(), watched.size(), timeout_ms);
    if (ready < 0 && errno == EINTR) continue;
    if (ready == 0) return io_timeout();
    if (watched[1].revents != 0 || watched[2].revents != 0)
      return Error{Errc::cancelled, "", "interrupted"};

    std::array<char, 16384> chunk{};
    const ssize_t size = ::recv(socket_.get(), chunk.data(), chunk.size(), 0);
    if (size <= 0) return connection_closed();
    values_.append({chunk.data(), static_cast<std::size_t>(size)});
  }
}

}  // namespace gossipod::app::client
