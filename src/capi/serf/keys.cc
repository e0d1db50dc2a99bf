// Cluster-wide keyring operations and their report.
#include "capi/keys.h"

#include <gossipod/assert.h>
#include <gossipod/serf.h>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "capi/serf/arguments.h"

using gossipod::Bytes;
using gossipod::Serf;
using gossipod::SerfAsync;
namespace serf = gossipod::serf;

namespace {

static_assert(GOSSIPOD_KEYS_INSTALL == static_cast<int>(serf::KeyAction::install));
static_assert(GOSSIPOD_KEYS_USE == static_cast<int>(serf::KeyAction::use));
static_assert(GOSSIPOD_KEYS_FORCE_USE == static_cast<int>(serf::KeyAction::force_use));
static_assert(GOSSIPOD_KEYS_REMOVE == static_cast<int>(serf::KeyAction::remove));
static_assert(GOSSIPOD_KEYS_LIST == static_cast<int>(serf::KeyAction::list));

class KeyReportView final : public gossipod_key_report {
 public:
  explicit KeyReportView(serf::KeyReport given) : gossipod_key_report{}, report_{std::move(given)} {
    for (const auto& [member, text] : report_.messages) {
      messages_.push_back({capi::bytes_of(member), capi::bytes_of(text)});
    }
    for (const auto& [key, count] : report_.keys) {
      const auto& holders = names_of(report_.holders[key]);
      usages_.push_back(
          {capi::bytes_of(key), count, report_.primary_keys[key], holders.data(), holders.size()});
    }
    struct_size = sizeof(gossipod_key_report);
    nodes = report_.nodes;
    responses = report_.responses;
    errors = report_.errors;
    messages = messages_.data();
    message_count = messages_.size();
    keys = usages_.data();
    key_count = usages_.size();
    silent = names_of(report_.silent).data();
    silent_count = report_.silent.size();
    capi::outcome(result(), &error);
  }
  KeyReportView(const KeyReportView&) = delete;
  KeyReportView& operator=(const KeyReportView&) = delete;

  [[nodiscard]] Result<void> result() const {
    return report_.error ? *report_.error : Result<void>{};
  }

 private:
  const std::vector<gossipod_bytes>& names_of(const std::vector<std::string>& names) {
    auto& list = name_lists_.emplace_back();
    for (const std::string& name : names) list.push_back(capi::bytes_of(name));
    return list;
  }

  serf::KeyReport report_;
  std::vector<gossipod_tag> messages_;
  std::vector<gossipod_key_usage> usages_;
  std::deque<std::vector<gossipod_bytes>> name_lists_;
};

// Also validates the action.
Result<Bytes> key_for(int32_t action, const gossipod_key* key) {
  if (action < GOSSIPOD_KEYS_INSTALL || action > GOSSIPOD_KEYS_LIST) {
    return Error{Errc::invalid_config, "action", "must be a GOSSIPOD_KEYS_ constant"};
  }
  return action == GOSSIPOD_KEYS_LIST ? Bytes{} : capi::key_of(key);
}

}  // namespace

namespace gossipod::capi {

static void record(Operation& operation, serf::KeyReport answered) {
  const auto view = std::make_shared<KeyReportView>(std::move(answered));
  const Result<void> result = view->result();
  operation.attachment().key_report = view;
  if (!result) return operation.fail(result.error());
  operation.succeed(0);
}

}  // namespace gossipod::capi

gossipod_status gossipod_cluster_keys(gossipod_node* node, int32_t action, const gossipod_key* key,
                                      gossipod_key_report** report, gossipod_error* error) {
  if (report != nullptr) *report = nullptr;
  const auto run = [&](Serf* self, serf::KeyAction what, Bytes bytes) -> Result<void> {
    auto answered = self->keys(what, bytes);
    if (!answered) return answered.error();
    auto view = std::make_unique<KeyReportView>(*std::move(answered));
    Result<void> result = view->result();
    if (report != nullptr) *report = view.release();
    return result;
  };
  return capi::call(error, run, checked(capi::serf_of, node), static_cast<serf::KeyAction>(action),
                    checked(key_for, action, key));
}

void gossipod_begin_cluster_keys(gossipod_node* node, int32_t action, const gossipod_key* key,
                                 uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::keys, checked(capi::serf_of, node),
              static_cast<serf::KeyAction>(action), checked(key_for, action, key));
}

const gossipod_key_report* gossipod_done_key_report(const gossipod_done* done) {
  GOSSIPOD_ASSERT(done != nullptr);
  return static_cast<const capi::Outcome*>(done)->attachment.key_report.get();
}

void gossipod_key_report_free(gossipod_key_report* report) {
  delete static_cast<KeyReportView*>(report);
}
