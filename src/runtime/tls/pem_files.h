// Reads certificates, keys and revocation lists from PEM files. Each function fails with the reason
// in Error::detail unless the file is complete and has at least one object of its kind.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <vector>

#include "runtime/tls/openssl.h"

namespace gossipod::runtime {

[[nodiscard]] Result<std::vector<OpenSslPointer<X509>>> read_certificates(const std::string& path);
[[nodiscard]] Result<std::vector<OpenSslPointer<X509_CRL>>> read_crls(const std::string& path);
[[nodiscard]] Result<OpenSslPointer<EVP_PKEY>> read_private_key(const std::string& path);

}  // namespace gossipod::runtime
