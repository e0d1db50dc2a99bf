// The contents of TlsCredentials, for the code that uses OpenSSL.
#pragma once

#include <utility>

#include "runtime/tls/credentials.h"
#include "runtime/tls/openssl.h"
#include "runtime/tls/trust.h"

namespace gossipod::runtime {

class TlsCredentials {
 public:
  OpenSslPointer<SSL_CTX> context;
  TlsTrust trust;
  WallSeconds expires_at;  // of the node's own chain
};

}  // namespace gossipod::runtime
