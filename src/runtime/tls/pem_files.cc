#include "runtime/tls/pem_files.h"

#include <gossipod/limits.h>
#include <openssl/pem.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/secret.h"
#include "base/text.h"
#include "base/utf8.h"
#include "runtime/posix/read_file.h"

namespace gossipod::runtime {
namespace {

Error pem_error(std::string reason) { return {Errc::invalid_config, {}, std::move(reason)}; }

// A file's text. Any of the files may hold the private key too.
class PemText {
 public:
  PemText() = default;
  PemText(const PemText&) = delete;
  PemText& operator=(const PemText&) = delete;
  ~PemText() { wipe(text_); }

  [[nodiscard]] Result<void> read(const std::string& path) {
    auto bytes = read_regular_file(path, limits::tls_file_bytes_max);
    if (!bytes) return pem_error(bytes.error().detail);
    std::string_view content = *bytes;
    const Encoding encoding = take_byte_order_mark(content);
    normalize(content);
    wipe(*bytes);
    if (encoding != Encoding::utf8) return pem_error("is UTF-16; save it as UTF-8");
    if (text_.empty()) return pem_error("is empty");
    if (count("-----BEGIN ") == 0) {
      return pem_error("is not PEM; convert a DER or PKCS #12 file with openssl");
    }
    if (count("-----BEGIN ") != count("-----END ") || ends_inside_marker()) {
      return pem_error("is incomplete: a PEM block has no end");
    }
    return {};
  }

  [[nodiscard]] OpenSslPointer<BIO> open() const {
    return OpenSslPointer<BIO>{BIO_new_mem_buf(text_.data(), static_cast<int>(text_.size()))};
  }

  [[nodiscard]] std::size_t count(std::string_view part) const {
    std::size_t found = 0;
    for (auto at = text_.find(part); at != std::string::npos; at = text_.find(part, at + 1))
      ++found;
    return found;
  }

 private:
  // Removes what editors and `cat` add, and OpenSSL rejects or silently skips: indentation, empty
  // lines, byte order marks, other line ends, and an end that runs into the next beginning.
  void normalize(std::string_view rest) {
    constexpr std::string_view begin = "-----BEGIN ";
    text_.reserve(2 * rest.size() + 1);  // growing would leave copies of the key
    while (!rest.empty()) {
      std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
      const std::size_t joined =
          line.starts_with("-----END ") ? line.find(begin) : std::string_view::npos;
      line = line.substr(0, joined);
      rest.remove_prefix(
          std::min(rest.size(), line.size() + (joined == std::string_view::npos ? 1 : 0)));
      take_byte_order_mark(line);
      if (line.ends_with(utf8_mark)) line.remove_suffix(utf8_mark.size());
      line = trimmed(line);
      if (!line.empty()) text_.append(line).push_back('\n');
    }
  }

  [[nodiscard]] bool ends_inside_marker() const {
    std::string_view last{text_.data(), text_.size() - 1};
    last.remove_prefix(last.rfind('\n') + 1);
    return last.starts_with('-') && !(last.starts_with("-----END ") && last.ends_with("-----"));
  }

  std::string text_;
};

// Without it, OpenSSL would ask on the terminal.
int refuse_passphrase(char* /*buffer*/, int /*size*/, int /*is_writing*/, void* /*data*/) {
  return -1;
}

template <class T>
Result<std::vector<OpenSslPointer<T>>> read_pem_objects(const std::string& path,
                                                        T* (*read_one)(BIO*, T**, pem_password_cb*,
                                                                       void*),
                                                        const std::string& kind) {
  PemText text;
  if (auto read = text.read(path); !read) return read.error();
  const auto input = text.open();
  std::vector<OpenSslPointer<T>> objects;
  ERR_clear_error();
  while (T* const object = read_one(input.get(), nullptr, refuse_passphrase, nullptr)) {
    objects.emplace_back(object);
  }
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  const std::string reason = take_openssl_error();
  if (!is_at_end) return pem_error("has a damaged " + kind + " (" + reason + ")");
  if (objects.empty()) return pem_error("has no " + kind);
  return objects;
}

}  // namespace

Result<std::vector<OpenSslPointer<X509>>> read_certificates(const std::string& path) {
  return read_pem_objects<X509>(path, PEM_read_bio_X509_AUX, "certificate");
}

Result<std::vector<OpenSslPointer<X509_CRL>>> read_crls(const std::string& path) {
  return read_pem_objects<X509_CRL>(path, PEM_read_bio_X509_CRL, "revocation list");
}

Result<OpenSslPointer<EVP_PKEY>> read_private_key(const std::string& path) {
  PemText text;
  if (auto read = text.read(path); !read) return read.error();
  if (text.count("PRIVATE KEY-----") == 0) return pem_error("has no private key");
  if (text.count("BEGIN ENCRYPTED") + text.count(",ENCRYPTED") > 0) {
    return pem_error("has a passphrase; remove it with openssl pkey");
  }
  ERR_clear_error();
  OpenSslPointer<EVP_PKEY> key{
      PEM_read_bio_PrivateKey(text.open().get(), nullptr, refuse_passphrase, nullptr)};
  if (!key) return pem_error("has a damaged private key (" + take_openssl_error() + ")");
  return key;
}

}  // namespace gossipod::runtime
