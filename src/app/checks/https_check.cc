// HttpsCheck: the HTTP check in a TLS session. The first write performs the handshake.
#include <openssl/x509v3.h>

#include <asio/ssl/error.hpp>
#include <asio/ssl/stream.hpp>
#include <cstdlib>
#include <string>
#include <tuple>

#include "app/checks/http_check.h"
#include "runtime/tls/openssl.h"

namespace gossipod::app {
namespace {

runtime::OpenSslPointer<SSL_CTX> make_check_context() {
  runtime::OpenSslPointer<SSL_CTX> context{SSL_CTX_new(TLS_client_method())};
  if (!context) return context;
  if (SSL_CTX_get_min_proto_version(context.get()) < TLS1_2_VERSION)
    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION);
  // As in Consul, a trusted certificate need not be a root, and the common name is ignored.
  X509_VERIFY_PARAM* const rules = SSL_CTX_get0_param(context.get());
  X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_PARTIAL_CHAIN);
  X509_VERIFY_PARAM_set_hostflags(
      rules, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
  SSL_CTX_set_default_verify_paths(context.get());
  // A container or a statically linked OpenSSL may lack the links from its own paths to this one.
  if (std::getenv("SSL_CERT_DIR") == nullptr)
    SSL_CTX_load_verify_dir(context.get(), "/etc/ssl/certs");
  return context;
}

// An IP address is verified against IP SANs, and must not be sent as SNI.
bool set_server_name(SSL* ssl, std::string& name) {
  if (const auto ip = Endpoint::from_ip(name, 0))
    return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), ip_to_string(*ip).c_str()) == 1;
  if (name.ends_with('.')) name.pop_back();
  // This is SSL_set_tlsext_host_name(), without the macro's C-style cast.
  return SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data()) == 1 &&
         SSL_set1_host(ssl, name.c_str()) == 1;
}

std::string certificate_problem(long code, const std::string& server_name) {
  if (runtime::means_unknown_ca(code)) return "the certificate is signed by an unknown CA";
  if (code == X509_V_ERR_CERT_HAS_EXPIRED) return "the certificate has expired";
  if (code == X509_V_ERR_CERT_NOT_YET_VALID) return "the certificate is not yet valid";
  if (code == X509_V_ERR_HOSTNAME_MISMATCH || code == X509_V_ERR_IP_ADDRESS_MISMATCH)
    return "the certificate is not valid for the name " + server_name;
  return X509_verify_cert_error_string(code);
}

class HttpsCheck final : public HttpCheck {
 public:
  using HttpCheck::HttpCheck;

 private:
  void begin() override {
    ssl_ = SSL_new(loop_.tls_context().get());
    if (!ssl_) return finish({.output = "OpenSSL cannot provide TLS; check OPENSSL_CONF"});
    tls_ = std::make_unique<asio::ssl::stream<Socket&>>(socket_, ssl_);
    if (!set_server_name(ssl_, server_name_))
      return finish({.output = "cannot start a TLS session for " + server_name_});
    SSL_set_verify(ssl_, check_.tls_skip_verify ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, nullptr);
    // Secure renegotiation protects against an attacker in the middle, as verification does.
    if (check_.tls_skip_verify) SSL_set_options(ssl_, SSL_OP_LEGACY_SERVER_CONNECT);
    SSL_set_connect_state(ssl_);
    HttpCheck::begin();
  }

  // Tries to send close_notify, without waiting for the server's.
  void stop() override {
    if (std::error_code error; tls_ && is_established() && !socket_.non_blocking(true, error)) {
      SSL_set_shutdown(ssl_, SSL_RECEIVED_SHUTDOWN);
      std::ignore = tls_->shutdown(error);
    }
    HttpCheck::stop();
  }

  void write_some(asio::const_buffer bytes, const Step& next) override {
    tls_->async_write_some(bytes, next);
  }

  // Many servers close without close_notify.
  void read_some(asio::mutable_buffer bytes, const Step& next) override {
    tls_->async_read_some(bytes, step([next](std::error_code error, std::size_t count) {
                            if (error == asio::ssl::error::stream_truncated)
                              error = asio::error::eof;
                            next(error, count);
                          }));
  }

  bool is_established() override { return SSL_is_init_finished(ssl_) == 1; }

  std::string describe(std::error_code error) override {
    if (error == asio::ssl::error::stream_truncated || error == asio::error::eof)
      return "the server closed the connection";
    if (error.category() != asio::error::get_ssl_category()) return error.message();
    const auto code = static_cast<unsigned long>(error.value());
    const int reason = ERR_GET_REASON(code);
    if (reason == SSL_R_WRONG_VERSION_NUMBER || reason == SSL_R_PACKET_LENGTH_TOO_LONG)
      return "the server does not speak TLS; try an http:// URL";
    if (!check_.tls_skip_verify && SSL_get_verify_result(ssl_) != X509_V_OK)
      return certificate_problem(SSL_get_verify_result(ssl_), server_name_);
    const char* const text = ERR_reason_error_string(code);
    return text != nullptr ? text : "unknown TLS error";
  }

  std::string server_name_ = check_.tls_server_name.empty() ? target_.host : check_.tls_server_name;
  SSL* ssl_ = nullptr;  // owned by tls_
  std::unique_ptr<asio::ssl::stream<Socket&>> tls_;
};

}  // namespace

std::shared_ptr<CheckRun> make_https_check(CheckLoop& loop, const CheckDefinition& check) {
  if (!loop.tls_context()) loop.tls_context() = make_check_context();
  return std::make_shared<HttpsCheck>(loop, check);
}

}  // namespace gossipod::app
