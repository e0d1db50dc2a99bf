// TlsTrust: decides whether a certificate admits its holder to the cluster. The same check serves
// handshakes in both directions, open connections after a reload, and the node's own certificate.
//
// Threads: any, once it is complete.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/tls/credentials.h"
#include "runtime/tls/openssl.h"

namespace gossipod::runtime {

enum class TlsRole : std::uint8_t { client, server };

struct TlsVerdict {
  int error = X509_V_OK;
  std::string cause{};                          // continues "the certificate ..."
  WallSeconds expires_at = WallSeconds::max();  // the first expiry in its chain

  [[nodiscard]] bool is_valid() const { return error == X509_V_OK; }
};

class TlsTrust {
 public:
  // `names` is tls_server_name. Keys and signatures must reach OpenSSL's `security_level`.
  TlsTrust(std::string names, int security_level);

  [[nodiscard]] bool add(X509& authority);
  // The list applies to the certificates that `signer` has issued.
  void add(OpenSslPointer<X509_CRL> list, X509& signer);

  // `others` may complete the chain, and may be null.
  [[nodiscard]] TlsVerdict verify(X509& certificate, STACK_OF(X509) * others, TlsRole holder) const;
  // The first DNS name that is not a pattern, if any.
  [[nodiscard]] std::string dns_name() const;

 private:
  struct RevocationList {
    OpenSslPointer<X509_CRL> list;
    OpenSslPointer<EVP_PKEY> signer;
  };

  [[nodiscard]] bool is_revoked(X509& certificate) const;

  std::string names_;
  OpenSslPointer<X509_STORE> store_;
  std::vector<RevocationList> lists_;
};

}  // namespace gossipod::runtime
