// TlsLink: a link whose streams use mutual TLS. Datagrams pass unchanged.
//
// A stream is reported as opened or accepted at the TCP connect, because the failure detector takes
// that as a sign of the host. What is written to it waits until the peer is verified, and only then
// is it reported as written. A failed handshake is Errc::protocol, and never a refusal.
//
// Threads: the loop's.
#pragma once

#include <gossipod/config.h>

#include <chrono>
#include <cstdint>
#include <memory>

#include "runtime/link_decorator.h"
#include "runtime/tls/credentials.h"
#include "runtime/transport_context.h"

namespace gossipod::runtime {

class TlsLink : public LinkDecorator {
 public:
  enum class Security : std::uint8_t { none, gossipod, other_peer };

  // Opens streams with TLS if that is the packet transport. Accepts streams without it if the
  // configuration accepts another transport.
  [[nodiscard]] static std::unique_ptr<TlsLink> make(Sink& sink, const Config& config,
                                                     const TransportContext& context,
                                                     TlsCredentialsRef credentials);

  // Of a stream that has delivered bytes, or was reported as written.
  [[nodiscard]] virtual Security security(StreamId stream) const = 0;
  // New connections use these credentials. Open ones end unless their peers satisfy them too.
  virtual void use(TlsCredentialsRef credentials) = 0;
  [[nodiscard]] virtual std::chrono::seconds time_to_expiry() const = 0;

 protected:
  using LinkDecorator::LinkDecorator;
};

}  // namespace gossipod::runtime
