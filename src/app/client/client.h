// Client: a blocking RPC connection to an agent.
#pragma once

#include <gossipod/error.h>
#include <gossipod/limits.h>

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "app/agent/rpc/messages.h"
#include "app/agent/rpc/value_buffer.h"
#include "app/os/signals.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::client {

namespace rpc = agent::rpc;

template <class Request>
bool has_secret(const Request& request) {
  if constexpr (requires { request.payload; }) {
    return !request.payload.bytes.empty();
  } else {
    return std::same_as<Request, rpc::AuthRequest> ||
           std::same_as<Request, rpc::InstallKeyRequest> ||
           std::same_as<Request, rpc::UseKeyRequest> ||
           std::same_as<Request, rpc::RemoveKeyRequest> ||
           std::same_as<Request, rpc::UpdateStateRequest>;
  }
}

class Client {
 public:
  // Connects, performs the handshake, and authenticates unless `token` is empty. Without an
  // address, it uses the default port or the socket of the systemd unit. Any user can listen on
  // that port, so requests with secrets then fail unless the listener's user is trusted.
  static Result<Client> connect(std::optional<std::string_view> address, const std::string& token);

  // Makes SIGINT cancel a wait for the agent (Errc::cancelled) instead of killing the process.
  void catch_interrupt() { interrupt_.emplace(Signals::Set::interrupt); }
  // For commands that print without end. SIGINT exits with 0, even while the output is blocked, and
  // a wait for the agent is cancelled when the reader of the output has gone.
  void begin_endless_output();

  // Requires that no stream is open. Errc::remote is the agent's error; `response` may have
  // details. Errc::unsupported means that the agent does not know the command.
  template <class Request>
  Result<void> call(const Request& request, Request::Response& response) {
    if (const auto seq = send(request); !seq) return seq.error();
    const auto header = receive<rpc::ResponseHeader>();
    if (!header) return header.error();
    if (!std::same_as<typename Request::Response, rpc::NoBody> && body_follows(*header)) {
      auto body = receive<typename Request::Response>();
      if (!body) return body.error();
      response = *std::move(body);
    }
    // Serf's RPC protocol has no error codes; this text is part of the protocol.
    if (header->error == rpc::unsupported_command)
      return Error{Errc::unsupported, "", header->error};
    if (!header->error.empty()) return Error{Errc::remote, "", header->error};
    return {};
  }
  template <class Request>
  Result<typename Request::Response> call(const Request& request) {
    typename Request::Response response;
    if (const auto done = call(request, response); !done) return done.error();
    return response;
  }

  // Fails if the request has a secret that this listener must not get.
  template <class Request>
  [[nodiscard]] Result<void> may_send(const Request& request) const {
    if (distrust_ && has_secret(request)) return *distrust_;
    return {};
  }
  // Returns the request's sequence number.
  template <class Request>
  Result<std::uint64_t> send(const Request& request) {
    if (const auto allowed = may_send(request); !allowed) return allowed.error();
    const rpc::RequestHeader header{std::string{Request::command}, ++seq_};
    if (const auto sent = write(rpc::encode(header, request)); !sent) return sent.error();
    return seq_;
  }
  template <class T>
  Result<T> receive() {
    const auto bytes = next_value();
    if (!bytes) return bytes.error();
    T value;
    if (!rpc::decode(*bytes, value))
      return Error{Errc::protocol, "", "the answer is not Serf's RPC"};
    return value;
  }

  // Returns the next record of the latest query. The last one has the type "done".
  Result<rpc::QueryRecord> next_reply();

 private:
  explicit Client(runtime::Fd socket) : socket_{std::move(socket)} {}
  static bool body_follows(const rpc::ResponseHeader& header);
  Result<void> write(std::string_view bytes);
  Result<Bytes> next_value();

  runtime::Fd socket_;
  std::optional<Error> distrust_;  // why the listener gets no secrets
  std::optional<Signals> interrupt_;
  rpc::ValueBuffer values_{limits::rpc_response_items_max};
  std::uint64_t seq_ = 0;
  int output_ = -1;         // watched for a hangup
  bool connected_ = false;  // after the handshake, reads have no timeout
};

}  // namespace gossipod::app::client
