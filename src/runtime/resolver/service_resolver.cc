#include "runtime/resolver/service_resolver.h"

#include <gossipod/limits.h>

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/alarm.h"
#include "runtime/resolver/address_list.h"
#include "runtime/resolver/ares_channel.h"
#include "runtime/resolver/srv_query.h"
#include "runtime/resolver/telling.h"

namespace gossipod::runtime {
namespace {

// How long to wait for the remaining hosts after the first has resolved.
constexpr Duration others_timeout = std::chrono::seconds{1};

class ServiceResolver final : public Resolver {
 public:
  ServiceResolver(Loop& loop, const Question& question, Done done)
      : loop_{loop},
        question_{question},
        completion_{std::move(done)},
        alarm_{loop, [this](TimePoint) { finish(); }},
        query_{[this](int status, const auto& records) { take(status, records); }},
        channel_{loop, question, [this] { settle(); }} {
    const auto names = channel_.open();
    if (names) names_ = *names;
    if (!names) error_ = names.error();
    settle();
  }

 private:
  // Runs in a c-ares callback, so it must not call c-ares.
  void take(int status, const std::vector<SrvRecord>& records) {
    if (status == ARES_EDESTRUCTION) return;  // the query was cancelled
    is_waiting_ = false;
    if (status == ARES_SUCCESS) next_ = names_.size();
    for (const SrvRecord& record : records) {
      const std::uint16_t port = question_.port != 0 ? question_.port : record.port;
      const std::string& host = record.host;  // empty or ".": the service is not offered
      if (host.empty() || host == "." || port == 0) continue;
      if (targets_.size() < limits::addresses_per_name_max) targets_.push_back({host, port});
    }
    if (status != ARES_SUCCESS && status != ARES_ENODATA && status != ARES_ENOTFOUND)
      error_ = to_error(question_.host, status);
  }

  void settle() {
    while (next_ < names_.size() && !std::exchange(is_waiting_, true))
      query_.send(channel_.get(), names_[next_++]);
    if (is_waiting_ && !channel_.failed() && channel_.wait()) return;
    if (is_waiting_) error_ = channel_.failed().value_or(to_error(question_.host, ARES_ETIMEOUT));
    channel_.close();
    if (!targets_.empty()) return look_up_hosts();
    if (!error_) error_ = Error{Errc::unresolved, question_.host, "no SRV record was found"};
    finish();
  }

  void look_up_hosts() {
    error_.reset();
    pending_ = targets_.size();
    for (const SrvRecord& target : std::exchange(targets_, {})) {
      Question question = question_;
      question.host = target.host;
      question.port = target.port;
      question.name_of = NameOf::host;
      if (question_.name_of == NameOf::service && !question.host.ends_with('.')) {
        question.host += '.';
      }
      hosts_.push_back(resolve(loop_, question, [this](const Answer& found) { add(found); }));
    }
  }

  void add(const Answer& found) {
    if (completion_.told()) return;
    if (found) {
      for (const Endpoint& endpoint : *found) addresses_.add(endpoint);
      if (alarm_.at() == never) alarm_.set(loop_.now() + others_timeout);
    } else if (!error_) {
      error_ = found.error();
    }
    if (--pending_ == 0) finish();
  }

  void finish() {
    alarm_.set(never);
    if (completion_.told()) return;
    completion_.tell_soon(
        loop_, addresses_.empty() ? Answer{*error_} : Answer{addresses_.take(question_.v4_first)});
  }

  Loop& loop_;
  const Question question_;
  Telling completion_;
  Alarm alarm_;  // set when the first host resolves
  std::vector<std::string> names_;
  bool is_waiting_ = false;
  std::vector<SrvRecord> targets_;
  std::size_t next_ = 0, pending_ = 0;
  AddressList addresses_;
  std::optional<Error> error_;  // the first one
  std::vector<std::unique_ptr<Resolver>> hosts_;
  SrvQuery query_;
  AresChannel channel_;  // destroyed first, because that runs callbacks
};

}  // namespace

std::unique_ptr<Resolver> resolve_service(Loop& loop, const Question& question,
                                          Resolver::Done done) {
  return std::make_unique<ServiceResolver>(loop, question, std::move(done));
}

}  // namespace gossipod::runtime
