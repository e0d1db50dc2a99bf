#include "test_authority.h"

#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cstdlib>

namespace gossipod::test {
namespace {

using runtime::OpenSslPointer;

OpenSslPointer<EVP_PKEY> make_key() {
  return OpenSslPointer<EVP_PKEY>{EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")};
}

// Without an issuer it is the certificate of a CA.
OpenSslPointer<X509> make_certificate(const std::string& name, EVP_PKEY* key, X509* issuer,
                                      EVP_PKEY* issuer_key, long valid_seconds) {
  OpenSslPointer<X509> certificate{X509_new()};
  X509* const raw = certificate.get();
  X509_set_version(raw, X509_VERSION_3);
  X509_gmtime_adj(X509_getm_notBefore(raw), -3600);
  X509_gmtime_adj(X509_getm_notAfter(raw), valid_seconds);
  X509_NAME_add_entry_by_txt(X509_get_subject_name(raw), "CN", MBSTRING_ASC, as_bytes(name).data(),
                             static_cast<int>(name.size()), -1, 0);
  X509_set_issuer_name(raw, X509_get_subject_name(issuer != nullptr ? issuer : raw));
  X509_set_pubkey(raw, key);
  X509_EXTENSION* const extension =
      issuer != nullptr
          ? X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "DNS:cluster.test")
          : X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, "critical,CA:TRUE");
  X509_add_ext(raw, extension, -1);
  X509_EXTENSION_free(extension);
  EXPECT_GT(X509_sign(raw, issuer_key, EVP_sha256()), 0);
  return certificate;
}

OpenSslPointer<BIO> create(const std::filesystem::path& path) {
  return OpenSslPointer<BIO>{BIO_new_file(path.c_str(), "w")};
}

}  // namespace

TestAuthority::TestAuthority()
    : key_{make_key()},
      certificate_{make_certificate("ca", key_.get(), nullptr, key_.get(), 86'400)} {
  std::string name = (std::filesystem::temp_directory_path() / "gossipod_tls_XXXXXX").string();
  EXPECT_NE(::mkdtemp(name.data()), nullptr);
  folder_ = name;
}

TestAuthority::~TestAuthority() {
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

std::filesystem::path TestAuthority::issue(const std::string& member, long valid_seconds) {
  std::filesystem::create_directories(folder_ / member);
  write(folder_ / member, valid_seconds);
  return folder_ / member;
}

void TestAuthority::write(const std::filesystem::path& folder, long valid_seconds) {
  const auto key = make_key();
  const auto certificate =
      make_certificate("member", key.get(), certificate_.get(), key_.get(), valid_seconds);
  EXPECT_EQ(PEM_write_bio_X509(create(folder / "ca.pem").get(), certificate_.get()), 1);
  EXPECT_EQ(PEM_write_bio_X509(create(folder / "cert.pem").get(), certificate.get()), 1);
  EXPECT_EQ(PEM_write_bio_PrivateKey(create(folder / "key.pem").get(), key.get(), nullptr, nullptr,
                                     0, nullptr, nullptr),
            1);
}

ConfigBuilder TestAuthority::secure(ConfigBuilder builder, const std::string& member) {
  const std::filesystem::path folder = issue(member);
  return builder.with_packet_transport(PacketTransport::tls)
      .with_tls_ca_file((folder / "ca.pem").string())
      .with_tls_cert_file((folder / "cert.pem").string())
      .with_tls_key_file((folder / "key.pem").string())
      .with_tls_server_name("cluster.test");
}

}  // namespace gossipod::test
