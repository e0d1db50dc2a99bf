#include "runtime/tls/credentials.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "runtime/tls/pem_files.h"
#include "runtime/tls/tls_context.h"
#include "runtime/tls/tls_session.h"

namespace gossipod::runtime {
namespace {

using Certificates = std::vector<OpenSslPointer<X509>>;

Error file_error(const char* option, const std::string& path, const std::string& reason) {
  return {Errc::invalid_config, option, path + ": " + reason};
}

OpenSslPointer<SSL_CTX> make_ssl_context() {
  OpenSslPointer<SSL_CTX> context{SSL_CTX_new(TLS_method())};
  if (!context || SSL_CTX_set_min_proto_version(context.get(), TLS1_3_VERSION) != 1) return nullptr;
  // Some systems prefer P-384, which costs four times as much. A FIPS module keeps its own list.
  if (SSL_CTX_set1_groups_list(context.get(), "X25519:P-256:P-384") != 1) ERR_clear_error();
  // Resumption would save little, and would skip the check of the certificate.
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context.get(), 0);
  SSL_CTX_clear_options(context.get(), SSL_OP_ENABLE_MIDDLEBOX_COMPAT);
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
  SSL_CTX_set_max_cert_list(context.get(), limits::tls_chain_bytes_max);
  TlsSession::prepare(*context);
  return context;
}

X509* find_signer(const Certificates& issuers, X509_CRL& list) {
  const auto found = std::ranges::find_if(issuers, [&](const auto& issuer) {
    return X509_NAME_cmp(X509_get_subject_name(issuer.get()), X509_CRL_get_issuer(&list)) == 0 &&
           X509_CRL_verify(&list, X509_get0_pubkey(issuer.get())) == 1;
  });
  ERR_clear_error();
  return found == issuers.end() ? nullptr : found->get();
}

// The list of another CA would be ignored, and nobody would notice.
Result<void> add_crls(TlsTrust& trust, const std::string& path, const Certificates& authorities,
                      const Certificates& own_chain) {
  auto lists = read_crls(path);
  if (!lists) return file_error("tls_crl_file", path, lists.error().detail);
  for (auto& list : *lists) {
    X509* signer = find_signer(authorities, *list);
    if (signer == nullptr) signer = find_signer(own_chain, *list);
    if (signer == nullptr) {
      return file_error("tls_crl_file", path, "has a list that no CA in tls_ca_file has signed");
    }
    trust.add(std::move(list), *signer);
  }
  return {};
}

// The size of the handshake message that carries the chain (RFC 8446, section 4.4.2).
std::size_t message_bytes(const Certificates& chain) {
  constexpr std::size_t message_overhead = 4;
  constexpr std::size_t entry_overhead = 5;
  std::size_t bytes = message_overhead;
  for (const auto& certificate : chain) {
    bytes += entry_overhead + static_cast<std::size_t>(i2d_X509(certificate.get(), nullptr));
  }
  return bytes;
}

Result<void> use_identity(SSL_CTX& context, const TlsOptions& options, const Certificates& chain) {
  if (const std::size_t bytes = message_bytes(chain); bytes > limits::tls_chain_bytes_max) {
    return file_error("tls_cert_file", options.cert_file,
                      "the certificates take " + std::to_string(bytes) +
                          " bytes, but members accept at most " +
                          std::to_string(limits::tls_chain_bytes_max));
  }
  const auto key = read_private_key(options.key_file);
  if (!key) return file_error("tls_key_file", options.key_file, key.error().detail);
  if (X509_check_private_key(chain.front().get(), key->get()) != 1) {
    ERR_clear_error();
    return file_error("tls_key_file", options.key_file,
                      "is not the key of the first certificate in tls_cert_file");
  }
  bool is_used = SSL_CTX_use_certificate(&context, chain.front().get()) == 1 &&
                 SSL_CTX_use_PrivateKey(&context, key->get()) == 1;
  for (const auto& intermediate : std::span{chain}.subspan(1)) {
    is_used = is_used && SSL_CTX_add1_chain_cert(&context, intermediate.get()) == 1;
  }
  if (!is_used) return file_error("tls_cert_file", options.cert_file, take_openssl_error());
  return {};
}

}  // namespace

Result<TlsCredentialsRef> load_credentials(const TlsOptions& options) {
  const auto authorities = read_certificates(options.ca_file);
  if (!authorities) return file_error("tls_ca_file", options.ca_file, authorities.error().detail);
  const auto chain = read_certificates(options.cert_file);
  if (!chain) return file_error("tls_cert_file", options.cert_file, chain.error().detail);

  auto context = make_ssl_context();
  if (!context) {
    return Error{Errc::unsupported, "packet_transport",
                 "OpenSSL does not provide TLS 1.3: " + take_openssl_error()};
  }
  if (auto used = use_identity(*context, options, *chain); !used) return used.error();

  TlsTrust trust{options.server_name, SSL_CTX_get_security_level(context.get())};
  for (const auto& authority : *authorities) {
    if (!trust.add(*authority)) {
      return file_error("tls_ca_file", options.ca_file, take_openssl_error());
    }
  }
  if (!options.crl_file.empty()) {
    if (auto added = add_crls(trust, options.crl_file, *authorities, *chain); !added) {
      return added.error();
    }
  }

  STACK_OF(X509)* intermediates = nullptr;
  SSL_CTX_get0_chain_certs(context.get(), static_cast<void*>(&intermediates));
  TlsVerdict verdict = trust.verify(*chain->front(), intermediates, TlsRole::server);
  if (verdict.is_valid()) verdict = trust.verify(*chain->front(), intermediates, TlsRole::client);
  if (!verdict.is_valid()) {
    return file_error("tls_cert_file", options.cert_file, "the certificate " + verdict.cause);
  }
  return std::make_shared<const TlsCredentials>(
      TlsCredentials{std::move(context), std::move(trust), verdict.expires_at});
}

}  // namespace gossipod::runtime
