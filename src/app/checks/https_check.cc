#include "app/checks/https_check.h"

#include <fcntl.h>

#include <chrono>
#include <string>
#include <utility>

#include "app/checks/http_check.h"
#include "app/checks/https_context.h"
#include "app/checks/https_session.h"

namespace gossipod::app {
namespace {

// Independent of the check's timeout, so that a short one does not fail a healthy service.
constexpr std::chrono::seconds trust_store_timeout{5};

class HttpsRun final : public CheckRun {
 public:
  HttpsRun(CheckLoop& loop, CheckDefinition check, Done done)
      : loop_{loop}, check_{std::move(check)}, done_{std::move(done)}, wait_{loop.poller()} {
    await_context();
  }

 private:
  void await_context() {
    HttpsContext& shared = *loop_.https_context();
    const auto context = shared.get();
    if (!context) return done_({false, context.error().detail});
    if (*context != nullptr) return start_request(*context);
    if (Poller::now() >= deadline_) return done_({false, "loading the trust store timed out"});
    notice_ = runtime::Fd{fcntl(shared.notice(), F_DUPFD_CLOEXEC, 0)};
    wait_.start(deadline_, {{notice_.get()}}, [this] { await_context(); });
  }

  void start_request(SSL_CTX* context) {
    std::string name = check_.tls_server_name;
    if (name.empty()) name = parse_http_url(check_.target)->address.host;
    auto session = make_https_session(context, std::move(name), !check_.tls_skip_verify);
    if (!session) return done_({false, session.error().detail});
    request_ = start_http_check(loop_, check_, done_, *std::move(session));
  }

  CheckLoop& loop_;
  const CheckDefinition check_;
  const Done done_;
  const Poller::Time deadline_ = Poller::after(trust_store_timeout);
  std::unique_ptr<CheckRun> request_;
  runtime::Fd notice_;  // a duplicate, because a descriptor can be in only one Wait
  Poller::Wait wait_;
};

}  // namespace

std::unique_ptr<CheckRun> start_https_check(CheckLoop& loop, const CheckDefinition& check,
                                            const CheckRun::Done& done) {
  if (!loop.https_context()) loop.https_context() = std::make_shared<HttpsContext>();
  return std::make_unique<HttpsRun>(loop, check, done);
}

}  // namespace gossipod::app
