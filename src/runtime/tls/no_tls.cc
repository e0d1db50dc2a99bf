// Replaces the other files of this folder in a build without TLS.
#include "runtime/tls/credentials.h"
#include "runtime/tls/tls_link.h"

namespace gossipod::runtime {

Result<TlsCredentialsRef> load_credentials(const TlsOptions& /*options*/) {
  return Error{Errc::unsupported, "packet_transport",
               "this build has no TLS; rebuild with -DGOSSIPOD_TLS=ON"};
}

std::unique_ptr<TlsLink> TlsLink::make(
    Sink& /*sink*/, const Config& /*config*/, const TransportContext& /*context*/,
    TlsCredentialsRef /*credentials*/) {  // NOLINT(performance-unnecessary-value-param)
  return nullptr;                         // there are no credentials
}

}  // namespace gossipod::runtime
