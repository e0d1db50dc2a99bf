// TestAuthority: a CA in a temporary folder, which writes the files that a member needs.
#pragma once

#include <gossipod/config.h>

#include <filesystem>
#include <string>

#include "runtime/tls/openssl.h"

namespace gossipod::test {

class TestAuthority {
 public:
  TestAuthority();
  TestAuthority(const TestAuthority&) = delete;
  TestAuthority& operator=(const TestAuthority&) = delete;
  ~TestAuthority();

  // Writes or replaces the member's files, and returns their folder.
  std::filesystem::path issue(const std::string& member, long valid_seconds = 3600);
  // Gives the builder a new certificate, and TLS as its transport.
  ConfigBuilder secure(ConfigBuilder builder, const std::string& member);
  // Replaces the files in that folder.
  void write(const std::filesystem::path& folder, long valid_seconds = 3600);

 private:
  std::filesystem::path folder_;
  runtime::OpenSslPointer<EVP_PKEY> key_;
  runtime::OpenSslPointer<X509> certificate_;
};

}  // namespace gossipod::test
