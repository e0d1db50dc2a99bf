#include "runtime/tls/tls_session.h"

#include <algorithm>
#include <cstring>
#include <string_view>
#include <utility>

namespace gossipod::runtime {
namespace {

// With this protocol, a packet connection serves both directions. The first byte is its length.
constexpr std::string_view alpn_protocols = "\x0agossipod/1";

int select_alpn(SSL* /*ssl*/, const unsigned char** selected, unsigned char* selected_size,
                const unsigned char* offered, unsigned offered_size, void* /*unused*/) {
  for (Bytes rest{offered, offered_size}; !rest.empty() && rest[0] < rest.size();
       rest = rest.subspan(1U + rest[0])) {
    if (!as_text(rest).starts_with(alpn_protocols)) continue;
    *selected = &rest[1];
    *selected_size = rest[0];
    return SSL_TLSEXT_ERR_OK;
  }
  return SSL_TLSEXT_ERR_NOACK;
}

long control_bio(BIO* /*bio*/, int command, long /*number*/, void* /*pointer*/) {
  return command == BIO_CTRL_FLUSH ? 1 : 0;
}

std::string take_failure() {
  const std::string rejected = "the peer rejected this node's certificate: ";
  const int reason = ERR_GET_REASON(ERR_peek_error());
  const std::string text = take_openssl_error();
  switch (reason) {
    case SSL_AD_REASON_OFFSET + SSL_AD_CERTIFICATE_EXPIRED:
      return rejected + "expired";
    case SSL_AD_REASON_OFFSET + SSL_AD_CERTIFICATE_REVOKED:
      return rejected + "revoked";
    case SSL_AD_REASON_OFFSET + SSL_AD_UNKNOWN_CA:
      return rejected + "unknown CA";
    case SSL_AD_REASON_OFFSET + SSL_AD_BAD_CERTIFICATE:
      return rejected + "wrong name, or another cause that its log shows";
    case SSL_AD_REASON_OFFSET + SSL_AD_UNSUPPORTED_CERTIFICATE:
      return rejected + "wrong key usage";
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
      return "the peer sent no certificate";
    case SSL_AD_REASON_OFFSET + SSL_AD_PROTOCOL_VERSION:
    case SSL_R_UNSUPPORTED_PROTOCOL:
      return "the peer does not support TLS 1.3";
    default:
      return "OpenSSL reports: " + text;
  }
}

// SSL_get_error needs that. Clearing costs more than looking.
void clear_old_errors() {
  if (ERR_peek_error() != 0) ERR_clear_error();
}

}  // namespace

void TlsSession::prepare(SSL_CTX& context) {
  SSL_CTX_set_verify(&context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_cert_verify_callback(&context, verify_peer, nullptr);
  SSL_CTX_set_alpn_select_cb(&context, select_alpn, nullptr);
}

OpenSslPointer<BIO_METHOD> TlsSession::make_bio_method() {
  OpenSslPointer<BIO_METHOD> method{BIO_meth_new(BIO_TYPE_SOURCE_SINK, "gossipod")};
  if (!method) return nullptr;
  BIO_meth_set_read_ex(method.get(), read_input);
  BIO_meth_set_write_ex(method.get(), write_output);
  BIO_meth_set_ctrl(method.get(), control_bio);
  return method;
}

TlsSession::TlsSession(TlsCredentialsRef credentials, const BIO_METHOD* method, TlsRole role)
    : credentials_{std::move(credentials)},
      role_{role},
      ssl_{SSL_new(credentials_->context.get())} {
  BIO* const bio = ssl_ && method != nullptr ? BIO_new(method) : nullptr;
  if (bio == nullptr) {
    ssl_.reset();
    failure_ = take_failure();
    return;
  }
  BIO_set_data(bio, this);
  BIO_set_init(bio, 1);
  SSL_set_bio(ssl_.get(), bio, bio);
  SSL_set_app_data(ssl_.get(), this);
  if (role == TlsRole::server) {
    SSL_set_accept_state(ssl_.get());
    return;
  }
  SSL_set_connect_state(ssl_.get());
  SSL_set_alpn_protos(ssl_.get(), as_bytes(alpn_protocols).data(), alpn_protocols.size());
  std::string name = credentials_->trust.dns_name();
  if (!name.empty()) SSL_set_tlsext_host_name(ssl_.get(), name.data());
}

// --- OpenSSL's callbacks

int TlsSession::read_input(BIO* bio, char* to, std::size_t room, std::size_t* size) {
  Bytes& input = static_cast<TlsSession*>(BIO_get_data(bio))->input_;
  BIO_clear_retry_flags(bio);
  *size = std::min(room, input.size());
  if (*size == 0) {
    BIO_set_retry_read(bio);
    return 0;
  }
  std::memcpy(to, input.data(), *size);
  input = input.subspan(*size);
  return 1;
}

int TlsSession::write_output(BIO* bio, const char* from, std::size_t size, std::size_t* written) {
  append(static_cast<TlsSession*>(BIO_get_data(bio))->output_, as_bytes({from, size}));
  *written = size;
  return 1;
}

int TlsSession::verify_peer(X509_STORE_CTX* check, void* /*unused*/) {
  const auto* const ssl =
      static_cast<SSL*>(X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
  const int error =
      static_cast<TlsSession*>(SSL_get_app_data(ssl))
          ->verify(X509_STORE_CTX_get0_cert(check), X509_STORE_CTX_get0_untrusted(check));
  // This selects the alert. A bad signature would become "decrypt error", which explains nothing.
  const bool is_other_ca = error == X509_V_ERR_CERT_SIGNATURE_FAILURE;
  X509_STORE_CTX_set_error(check, is_other_ca ? X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT : error);
  return error == X509_V_OK ? 1 : 0;
}

// --- The peer's certificate

int TlsSession::verify(X509* certificate, STACK_OF(X509) * others) {
  const TlsRole holder = role_ == TlsRole::client ? TlsRole::server : TlsRole::client;
  const TlsVerdict verdict = certificate != nullptr
                                 ? credentials_->trust.verify(*certificate, others, holder)
                                 : TlsVerdict{X509_V_ERR_UNSPECIFIED, "is missing"};
  expires_at_ = verdict.expires_at;
  if (!verdict.is_valid()) failure_ = "the peer's certificate " + verdict.cause;
  return verdict.error;
}

bool TlsSession::is_verified(const TlsCredentialsRef& credentials, WallSeconds now) const {
  return credentials_ == credentials && now <= expires_at_;
}

bool TlsSession::verify_again(const TlsCredentialsRef& credentials) {
  credentials_ = credentials;
  return verify(SSL_get0_peer_certificate(ssl_.get()), SSL_get_peer_cert_chain(ssl_.get())) ==
         X509_V_OK;
}

bool TlsSession::has_gossipod_peer() const {
  const unsigned char* protocol = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl_.get(), &protocol, &size);
  return as_text({protocol, size}) == alpn_protocols.substr(1);
}

// --- Bytes

TlsSession::Status TlsSession::status_of(int result) {
  if (result == 1) return Status::done;
  const int error = SSL_get_error(ssl_.get(), result);
  if (error == SSL_ERROR_WANT_READ) return Status::needs_input;
  if (error == SSL_ERROR_ZERO_RETURN) return Status::closed;
  std::string reported = take_failure();
  if (failure_.empty()) failure_ = std::move(reported);
  return Status::failed;
}

TlsSession::Status TlsSession::handshake(Bytes& input) {
  if (!ssl_) return Status::failed;
  clear_old_errors();
  input_ = input;
  const Status status = status_of(SSL_do_handshake(ssl_.get()));
  input = std::exchange(input_, {});
  if (status != Status::closed) return status;
  failure_ = "the peer ended the handshake";
  return Status::failed;
}

TlsSession::Status TlsSession::read(Bytes& input, MutableBytes& buffer) {
  if (input.empty() && SSL_pending(ssl_.get()) == 0) return Status::needs_input;
  clear_old_errors();
  input_ = input;
  std::size_t size = 0;
  const Status status = status_of(SSL_read_ex(ssl_.get(), buffer.data(), buffer.size(), &size));
  input = std::exchange(input_, {});
  buffer = buffer.first(size);
  return status;
}

bool TlsSession::write(Bytes plaintext) {
  if (plaintext.empty()) return true;
  clear_old_errors();
  std::size_t size = 0;
  return status_of(SSL_write_ex(ssl_.get(), plaintext.data(), plaintext.size(), &size)) ==
         Status::done;
}

void TlsSession::shut_down() {
  SSL_shutdown(ssl_.get());
  clear_old_errors();
}

}  // namespace gossipod::runtime
