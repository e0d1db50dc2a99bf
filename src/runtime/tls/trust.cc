#include "runtime/tls/trust.h"

#include <gossipod/endpoint.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "base/tls_names.h"

namespace gossipod::runtime {
namespace {

std::string cause_of(int error, bool is_issuer, TlsRole holder) {
  if (means_unknown_ca(error)) return "is from an unknown CA";
  const std::string subject = is_issuer ? "has an issuer that " : "";
  switch (error) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return subject + "has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return subject + "is not yet valid; check the clocks";
    case X509_V_ERR_CERT_REVOKED:
      return subject + "is revoked";
    case X509_V_ERR_INVALID_PURPOSE:
      return subject + "lacks the extended key usage " +
             (holder == TlsRole::client ? "clientAuth" : "serverAuth");
    default:
      return subject + "is invalid: " + X509_verify_cert_error_string(error);
  }
}

WallSeconds expiry_of(const X509& certificate) {
  namespace chrono = std::chrono;
  std::tm time{};
  if (ASN1_TIME_to_tm(X509_get0_notAfter(&certificate), &time) != 1) return WallSeconds{};
  const chrono::sys_days day{chrono::year{time.tm_year + 1900} / (time.tm_mon + 1) / time.tm_mday};
  return day + chrono::hours{time.tm_hour} + chrono::minutes{time.tm_min} +
         chrono::seconds{time.tm_sec};
}

// `wanted` is GEN_DNS or GEN_URI.
bool has_alternative_name(X509& certificate, int wanted, std::string_view entry) {
  auto* const names = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(&certificate, NID_subject_alt_name, nullptr, nullptr));
  bool found = false;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    int type = 0;
    const void* const value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names, i), &type);
    if (type != wanted) continue;
    const auto* const text = static_cast<const ASN1_STRING*>(value);
    const auto size = static_cast<std::size_t>(ASN1_STRING_length(text));
    found = found || matches_tls_name(entry, as_text({ASN1_STRING_get0_data(text), size}));
  }
  GENERAL_NAMES_free(names);
  return found;
}

bool has_name(X509& certificate, std::string_view entry) {
  const TlsNameKind kind = tls_name_kind(entry);
  if (kind == TlsNameKind::any) return true;
  if (kind == TlsNameKind::uri) return has_alternative_name(certificate, GEN_URI, entry);
  if (const auto ip = Endpoint::from_ip(entry, 0)) {
    return X509_check_ip(&certificate, ip->address().data(), ip->address().size(), 0) == 1;
  }
  if (entry.starts_with('*')) return has_alternative_name(certificate, GEN_DNS, entry);
  constexpr unsigned flags =
      X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS;
  return X509_check_host(&certificate, entry.data(), entry.size(), flags, nullptr) == 1;
}

}  // namespace

TlsTrust::TlsTrust(std::string names, int security_level)
    : names_{std::move(names)}, store_{X509_STORE_new()} {
  if (!store_) return;
  // An intermediate CA is a sufficient anchor, as in Go.
  X509_STORE_set_flags(store_.get(), X509_V_FLAG_PARTIAL_CHAIN);
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_get0_param(store_.get()), security_level);
}

bool TlsTrust::add(X509& authority) {
  return store_ && X509_STORE_add_cert(store_.get(), &authority) == 1;
}

void TlsTrust::add(OpenSslPointer<X509_CRL> list, X509& signer) {
  // The first lookup sorts the list, which must not delay a handshake.
  X509_CRL_get0_by_cert(list.get(), nullptr, &signer);
  lists_.push_back({std::move(list), OpenSslPointer<EVP_PKEY>{X509_get_pubkey(&signer)}});
}

// OpenSSL's own check uses only one list per issuer name, so it confuses two CAs of the same name.
// It also rejects outdated lists, which would disconnect all members at the same moment.
bool TlsTrust::is_revoked(X509& certificate) const {
  const bool found = std::ranges::any_of(lists_, [&](const RevocationList& each) {
    return X509_CRL_get0_by_cert(each.list.get(), nullptr, &certificate) == 1 &&
           X509_verify(&certificate, each.signer.get()) == 1;
  });
  ERR_clear_error();
  return found;
}

std::string TlsTrust::dns_name() const {
  for (const std::string_view entry : list_items(names_)) {
    if (tls_name_kind(entry) == TlsNameKind::dns && !entry.starts_with('*'))
      return std::string{entry};
  }
  return {};
}

TlsVerdict TlsTrust::verify(X509& certificate, STACK_OF(X509) * others, TlsRole holder) const {
  const OpenSslPointer<X509_STORE_CTX> check{X509_STORE_CTX_new()};
  const int purpose = holder == TlsRole::client ? X509_PURPOSE_SSL_CLIENT : X509_PURPOSE_SSL_SERVER;
  if (!check || X509_STORE_CTX_init(check.get(), store_.get(), &certificate, others) != 1 ||
      X509_STORE_CTX_set_purpose(check.get(), purpose) != 1) {
    return {X509_V_ERR_UNSPECIFIED, "could not be checked: " + take_openssl_error()};
  }
  if (X509_verify_cert(check.get()) != 1) {
    ERR_clear_error();
    const int error = std::max(X509_STORE_CTX_get_error(check.get()), X509_V_ERR_UNSPECIFIED);
    return {error, cause_of(error, X509_STORE_CTX_get_error_depth(check.get()) > 0, holder)};
  }
  if (std::ranges::none_of(list_items(names_),
                           [&](std::string_view entry) { return has_name(certificate, entry); })) {
    return {X509_V_ERR_HOSTNAME_MISMATCH,
            "has the wrong name: its subject alternative names lack " + names_};
  }
  TlsVerdict verdict;
  const STACK_OF(X509)* const chain = X509_STORE_CTX_get0_chain(check.get());
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    X509& link = *sk_X509_value(chain, i);
    if (is_revoked(link)) {
      return {X509_V_ERR_CERT_REVOKED, cause_of(X509_V_ERR_CERT_REVOKED, i > 0, holder)};
    }
    verdict.expires_at = std::min(verdict.expires_at, expiry_of(link));
  }
  return verdict;
}

}  // namespace gossipod::runtime
