// TlsCredentials: one valid set of certificate, key, CAs and revocation lists, and the check of a
// peer's certificate against it. A change of the files yields a new object.
//
// Threads: any; it is immutable.
#pragma once

#include <gossipod/config.h>
#include <gossipod/error.h>

#include <chrono>
#include <memory>
#include <string>

namespace gossipod::runtime {

using WallSeconds = std::chrono::sys_seconds;

[[nodiscard]] inline WallSeconds wall_seconds() {
  return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
}

// The options of Config that describe the credentials.
struct TlsOptions {
  std::string ca_file;
  std::string cert_file;
  std::string key_file;
  std::string crl_file;
  std::string server_name;

  [[nodiscard]] static TlsOptions of(const Config& config) {
    return {config.tls_ca_file, config.tls_cert_file, config.tls_key_file, config.tls_crl_file,
            config.tls_server_name};
  }
};

class TlsCredentials;  // in tls_context.h, which needs OpenSSL
using TlsCredentialsRef = std::shared_ptr<const TlsCredentials>;

// Reads the files. invalid_config: the option, and what is wrong with its file. This includes a
// certificate that the members would reject if they had the same files. unsupported: the library
// was built without TLS.
[[nodiscard]] Result<TlsCredentialsRef> load_credentials(const TlsOptions& options);

}  // namespace gossipod::runtime
