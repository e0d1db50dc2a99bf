#include "app/checks/https_session.h"

#include <gossipod/endpoint.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>
#include <cstddef>
#include <utility>

#include "runtime/tls/openssl.h"

namespace gossipod::app {
namespace {

using OwnedSsl = runtime::OpenSslPointer<SSL>;

std::string certificate_problem(long code, const std::string& server_name) {
  if (runtime::means_unknown_ca(code)) return "the certificate is signed by an unknown CA";
  switch (code) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return "the certificate has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "the certificate is not yet valid";
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "the certificate is not valid for the name " + server_name;
    default:
      return X509_verify_cert_error_string(code);
  }
}

class OpenSslSession final : public HttpsSession {
 public:
  OpenSslSession(OwnedSsl ssl, std::string server_name)
      : ssl_{std::move(ssl)}, server_name_{std::move(server_name)} {}

  void set_request(std::string request) override { request_ = std::move(request); }

  Received receive(std::string_view bytes) override {
    Received received;
    // OpenSSL's error for other protocols depends on its version and on the bytes.
    if (!std::exchange(has_input_, true) && !bytes.starts_with(char{SSL3_RT_HANDSHAKE}) &&
        !bytes.starts_with(char{SSL3_RT_ALERT})) {
      received.error = "the server does not speak TLS; try an http:// URL";
      return received;
    }
    ERR_clear_error();
    BIO_write(SSL_get_rbio(ssl_.get()), bytes.data(), static_cast<int>(bytes.size()));
    int result = established_ ? 1 : finish_handshake();
    std::array<char, 16384> plaintext;
    while (result > 0 && (result = SSL_read(ssl_.get(), plaintext.data(), plaintext.size())) > 0)
      received.plaintext.append(plaintext.data(), static_cast<std::size_t>(result));
    received.closed = SSL_get_error(ssl_.get(), result) == SSL_ERROR_ZERO_RETURN;
    if (!received.closed) received.error = error_of(result);
    return received;
  }

  void close() override {
    if (SSL_is_init_finished(ssl_.get()) == 1) SSL_shutdown(ssl_.get());
    ERR_clear_error();
  }

  std::string take_output() override {
    BIO* const output = SSL_get_wbio(ssl_.get());
    std::string bytes(BIO_ctrl_pending(output), '\0');
    BIO_read(output, bytes.data(), static_cast<int>(bytes.size()));
    return bytes;
  }

  [[nodiscard]] bool is_established() const override { return established_; }

 private:
  // Returns OpenSSL's result. A memory BIO accepts the whole request at once.
  int finish_handshake() {
    if (const int result = SSL_connect(ssl_.get()); result <= 0) return result;
    established_ = true;
    return SSL_write(ssl_.get(), request_.data(), static_cast<int>(request_.size()));
  }

  // Returns an empty string if the call with this result only needs more input.
  [[nodiscard]] std::string error_of(int result) const {
    if (SSL_get_error(ssl_.get(), result) == SSL_ERROR_WANT_READ) return {};
    const unsigned long code = ERR_peek_last_error();
    const char* const reason = ERR_reason_error_string(code);
    ERR_clear_error();
    if (ERR_GET_REASON(code) == SSL_R_CERTIFICATE_VERIFY_FAILED)
      return certificate_problem(SSL_get_verify_result(ssl_.get()), server_name_);
    const std::string prefix = established_ ? "TLS error: " : "";
    return prefix + (reason != nullptr ? reason : "unknown error");
  }

  const OwnedSsl ssl_;
  const std::string server_name_;
  std::string request_;
  bool has_input_ = false;
  bool established_ = false;
};

// An IP address is verified against IP SANs, and must not be sent as SNI.
bool set_server_name(SSL* ssl, std::string& name) {
  if (const auto ip = Endpoint::from_ip(name, 0))
    return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), ip_to_string(*ip).c_str()) == 1;
  if (name.ends_with('.')) name.pop_back();
  // This is SSL_set_tlsext_host_name(), without the macro's C-style cast.
  return SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data()) == 1 &&
         SSL_set1_host(ssl, name.c_str()) == 1;
}

bool start_handshake(SSL* ssl, bool verify) {
  SSL_set_verify(ssl, verify ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nullptr);
  SSL_set_bio(ssl, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  return SSL_get_error(ssl, SSL_connect(ssl)) == SSL_ERROR_WANT_READ;
}

}  // namespace

Result<std::unique_ptr<HttpsSession>> make_https_session(ssl_ctx_st* context,
                                                         std::string server_name, bool verify) {
  ERR_clear_error();
  OwnedSsl ssl{SSL_new(context)};
  if (!ssl || !set_server_name(ssl.get(), server_name) || !start_handshake(ssl.get(), verify)) {
    ERR_clear_error();
    return Error{Errc::system, "", "cannot start a TLS session for " + server_name};
  }
  return std::unique_ptr<HttpsSession>{
      std::make_unique<OpenSslSession>(std::move(ssl), std::move(server_name))};
}

}  // namespace gossipod::app
