// TlsSession: one end of a TLS connection, without I/O. It takes the peer's bytes from a span, and
// appends its own to output().
//
// Threads: one.
#pragma once

#include <gossipod/bytes.h>

#include <cstdint>
#include <string>

#include "runtime/tls/tls_context.h"

namespace gossipod::runtime {

class TlsSession {
 public:
  enum class Status : std::uint8_t { done, needs_input, closed, failed };

  // Installs the callbacks that sessions need.
  static void prepare(SSL_CTX& context);
  // Connects OpenSSL to the buffers of sessions, and must outlive them.
  [[nodiscard]] static OpenSslPointer<BIO_METHOD> make_bio_method();

  TlsSession(TlsCredentialsRef credentials, const BIO_METHOD* method, TlsRole role);
  TlsSession(const TlsSession&) = delete;
  TlsSession& operator=(const TlsSession&) = delete;
  ~TlsSession() = default;

  // These two remove from `input` what they have used.
  [[nodiscard]] Status handshake(Bytes& input);
  // Decrypts one record, and shortens `buffer` to its size.
  [[nodiscard]] Status read(Bytes& input, MutableBytes& buffer);
  // The plaintext ends its record.
  [[nodiscard]] bool write(Bytes plaintext);
  void shut_down();
  [[nodiscard]] LargeBytes& output() { return output_; }

  // --- After the handshake
  [[nodiscard]] bool has_gossipod_peer() const;
  // False if the peer was checked against other credentials, or its certificate has since expired.
  [[nodiscard]] bool is_verified(const TlsCredentialsRef& credentials, WallSeconds now) const;
  [[nodiscard]] bool verify_again(const TlsCredentialsRef& credentials);
  [[nodiscard]] WallSeconds expires_at() const { return expires_at_; }

  // Why a call has failed, as a sentence about the peer.
  [[nodiscard]] const std::string& failure() const { return failure_; }

 private:
  static int verify_peer(X509_STORE_CTX* check, void* unused);
  static int read_input(BIO* bio, char* to, std::size_t room, std::size_t* size);
  static int write_output(BIO* bio, const char* from, std::size_t size, std::size_t* written);

  [[nodiscard]] int verify(X509* certificate, STACK_OF(X509) * others);
  [[nodiscard]] Status status_of(int result);

  TlsCredentialsRef credentials_;  // with which the peer is checked
  const TlsRole role_;
  OpenSslPointer<SSL> ssl_;
  Bytes input_;
  LargeBytes output_;
  WallSeconds expires_at_{};
  std::string failure_;
};

}  // namespace gossipod::runtime
