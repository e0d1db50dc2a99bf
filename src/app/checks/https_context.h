// HttpsContext: the OpenSSL context that all HTTPS checks share, with the system's trust store.
//
// The store is loaded once, completely, and on a thread of its own. Parsing it is slow, and OpenSSL
// would otherwise read a certificate directory during each handshake.
#pragma once

#include <gossipod/error.h>
#include <openssl/types.h>

#include <memory>

namespace gossipod::app {

class HttpsContext {
 public:
  HttpsContext() = default;
  // Waits while the thread parses certificates, but not while it reads files.
  ~HttpsContext();
  HttpsContext(const HttpsContext&) = delete;
  HttpsContext& operator=(const HttpsContext&) = delete;

  // The first call starts loading, as does the next call after an error. Returns null until the
  // context is ready. Does not block.
  [[nodiscard]] Result<SSL_CTX*> get();
  // After get() has returned null: a descriptor that becomes readable when loading has ended.
  [[nodiscard]] int notice() const;

 private:
  struct Load;
  std::shared_ptr<Load> load_;
};

}  // namespace gossipod::app
