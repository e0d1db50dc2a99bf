#include "runtime/tls/pem_files.h"

#include <fcntl.h>
#include <gossipod/limits.h>
#include <openssl/pem.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/secret.h"
#include "base/text.h"
#include "runtime/sockets/fd.h"

namespace gossipod::runtime {
namespace {

Error pem_error(std::string reason) { return {Errc::invalid_config, {}, std::move(reason)}; }

// A file's text. Any of the files may hold the private key too.
class PemText {
 public:
  PemText() = default;
  PemText(const PemText&) = delete;
  PemText& operator=(const PemText&) = delete;
  ~PemText() {
    wipe(raw_);
    wipe(text_);
  }

  [[nodiscard]] Result<void> read(const std::string& path) {
    if (auto loaded = load(path); !loaded) return loaded;
    if (raw_.starts_with("\xff\xfe") || raw_.starts_with("\xfe\xff")) {
      return pem_error("is UTF-16; save it as UTF-8");
    }
    normalize();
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
  [[nodiscard]] Result<void> load(const std::string& path) {
    // O_NONBLOCK, because opening a named pipe would wait for a writer.
    const Fd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
    struct stat status {};
    if (!file || ::fstat(file.get(), &status) != 0) {
      return pem_error(std::generic_category().message(errno));
    }
    if (!S_ISREG(status.st_mode)) return pem_error("is not a regular file");
    if (std::cmp_greater(status.st_size, limits::tls_file_bytes_max)) {
      return pem_error("is larger than " + std::to_string(limits::tls_file_bytes_max >> 20U) +
                       " MiB");
    }
    raw_.resize(static_cast<std::size_t>(status.st_size));
    for (std::size_t size = 0; size < raw_.size();) {
      const ssize_t got = ::read(file.get(), &raw_[size], raw_.size() - size);
      if (got < 0 && errno == EINTR) continue;
      if (got < 0) return pem_error(std::generic_category().message(errno));
      if (got == 0) return pem_error("changed while it was read");
      size += static_cast<std::size_t>(got);
    }
    return {};
  }

  // Removes what editors and `cat` add, and OpenSSL rejects or silently skips: indentation, empty
  // lines, byte order marks, other line ends, and an end that runs into the next beginning.
  void normalize() {
    constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
    constexpr std::string_view begin = "-----BEGIN ";
    text_.reserve(2 * raw_.size() + 1);  // growing would leave copies of the key
    for (std::string_view rest = raw_; !rest.empty();) {
      std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
      const std::size_t joined =
          line.starts_with("-----END ") ? line.find(begin) : std::string_view::npos;
      line = line.substr(0, joined);
      rest.remove_prefix(
          std::min(rest.size(), line.size() + (joined == std::string_view::npos ? 1 : 0)));
      if (line.starts_with(byte_order_mark)) line.remove_prefix(byte_order_mark.size());
      if (line.ends_with(byte_order_mark)) line.remove_suffix(byte_order_mark.size());
      line = trimmed(line);
      if (!line.empty()) text_.append(line).push_back('\n');
    }
  }

  [[nodiscard]] bool ends_inside_marker() const {
    std::string_view last{text_.data(), text_.size() - 1};
    last.remove_prefix(last.rfind('\n') + 1);
    return last.starts_with('-') && !(last.starts_with("-----END ") && last.ends_with("-----"));
  }

  std::string raw_;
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
