#include "app/checks/https_context.h"

#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <sys/eventfd.h>

#include <atomic>
#include <cerrno>
#include <mutex>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "app/checks/detached_thread.h"
#include "app/checks/trust_store.h"
#include "runtime/sockets/fd.h"
#include "runtime/tls/openssl.h"

namespace gossipod::app {
namespace {

using runtime::OpenSslPointer;

// Skips whatever is not a valid certificate.
void trust_certificates(X509_STORE* store, const std::string& pem) {
  const OpenSslPointer<BIO> input{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
  for (std::size_t left = 0; input && left != BIO_ctrl_pending(input.get());) {
    left = BIO_ctrl_pending(input.get());
    const OpenSslPointer<X509> certificate{
        PEM_read_bio_X509_AUX(input.get(), nullptr, nullptr, nullptr)};
    if (certificate) X509_STORE_add_cert(store, certificate.get());
  }
}

OpenSslPointer<SSL_CTX> make_check_context(const std::vector<std::string>& trusted) {
  OpenSslPointer<SSL_CTX> context{SSL_CTX_new(TLS_client_method())};
  if (!context) return context;
  if (SSL_CTX_get_min_proto_version(context.get()) < TLS1_2_VERSION)
    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION);
  // As in Consul, a trusted certificate need not be a root, and the common name is ignored.
  X509_VERIFY_PARAM* const rules = SSL_CTX_get0_param(context.get());
  X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_PARTIAL_CHAIN);
  X509_VERIFY_PARAM_set_hostflags(
      rules, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
  for (const std::string& pem : trusted)
    trust_certificates(SSL_CTX_get_cert_store(context.get()), pem);
  return context;
}

}  // namespace

struct HttpsContext::Load {
  runtime::Fd notice{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  std::atomic<bool> finished = false;
  // OpenSSL frees its state at exit, so the thread must not use it after ~HttpsContext().
  std::mutex mutex;
  bool abandoned = false;
  OpenSslPointer<SSL_CTX> context;

  void run(const TrustStorePaths& paths) {
    const std::vector<std::string> trusted = read_trust_store(paths);
    const std::lock_guard lock{mutex};
    if (abandoned) return;
    context = make_check_context(trusted);
    OPENSSL_thread_stop();
    finished = true;
    eventfd_write(notice.get(), 1);
  }
};

HttpsContext::~HttpsContext() {
  if (!load_) return;
  const std::lock_guard lock{load_->mutex};
  load_->abandoned = true;
  load_->context.reset();
}

Result<SSL_CTX*> HttpsContext::get() {
  if (!load_) {
    auto load = std::make_shared<Load>();
    const int error =
        load->notice
            ? start_detached_thread([load, paths = trust_store_paths()] { load->run(paths); })
            : errno;
    if (error != 0) {
      return Error{Errc::system, "",
                   "cannot load the trust store: " + std::generic_category().message(error)};
    }
    load_ = std::move(load);
  }
  if (!load_->finished) return static_cast<SSL_CTX*>(nullptr);
  if (load_->context) return load_->context.get();
  load_.reset();
  return Error{Errc::unsupported, "", "OpenSSL cannot provide TLS; check OPENSSL_CONF"};
}

int HttpsContext::notice() const { return load_->notice.get(); }

}  // namespace gossipod::app
