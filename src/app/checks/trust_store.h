// Finds and reads the files of the system's trust store.
#pragma once

#include <string>
#include <vector>

namespace gossipod::app {

struct TrustStorePaths {
  std::string file;
  std::string directories;  // separated by ':'
};

// SSL_CERT_FILE and SSL_CERT_DIR, or the system's defaults. Does no I/O.
[[nodiscard]] TrustStorePaths trust_store_paths();

// Returns the contents of each readable file. As in Consul, the files in a directory may have any
// name. Blocks, and does not call OpenSSL.
[[nodiscard]] std::vector<std::string> read_trust_store(const TrustStorePaths& paths);

}  // namespace gossipod::app
