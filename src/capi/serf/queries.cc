// Sends queries and reads their replies.
#include <gossipod/assert.h>
#include <gossipod/serf.h>
#include <gossipod/serf/pattern.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "capi/serf/arguments.h"
#include "capi/struct_size.h"

using gossipod::Serf;
using gossipod::SerfAsync;
namespace serf = gossipod::serf;

struct gossipod_query {
  Serf::Query query;
  std::shared_ptr<const gossipod_reply> shown{};
};

namespace {

// Returns null after the last reply.
std::shared_ptr<const gossipod_reply> view_of(std::optional<serf::Reply> reply) {
  if (!reply) return nullptr;
  const auto held =
      std::make_shared<std::pair<serf::Reply, gossipod_reply>>(*std::move(reply), gossipod_reply{});
  held->second = {.struct_size = sizeof(gossipod_reply),
                  .from = capi::bytes_of(held->first.from),
                  .payload = capi::bytes_of(held->first.payload),
                  .ack = held->first.ack ? 1 : 0};
  return {held, &held->second};
}

Result<serf::QueryOptions> query_options_of(const gossipod_query_options* given) {
  serf::QueryOptions options;
  if (given == nullptr) return options;
  const auto checked = capi::check_size(*given, "options", "gossipod_query_options");
  if (!checked) return checked.error();
  if (!std::in_range<std::uint8_t>(given->relay_factor)) {
    return Error{Errc::invalid_config, "relay_factor", "must be between 0 and 255"};
  }
  if (given->timeout < 0) return Error{Errc::invalid_config, "timeout", "must not be negative"};
  if (given->nodes == nullptr && given->node_count > 0) {
    return Error{Errc::invalid_config, "nodes", "the pointer is NULL"};
  }
  for (const gossipod_bytes& node : std::span{given->nodes, given->node_count}) {
    const auto name = capi::member_of(node.data, node.size);
    if (!name) return name.error();
    options.nodes.emplace_back(*name);
  }
  auto tags = capi::tags_of(given->tags, given->tag_count);
  if (!tags) return tags.error();
  for (const auto& [tag, expression] : *tags) {
    // No member would answer. A build without RE2 refuses the query itself.
    const auto pattern = serf::Pattern::compile(expression);
    if (!pattern && pattern.error().code == Errc::invalid_config) {
      return Error{Errc::invalid_config, "tags",
                   "invalid regular expression for " + tag + ": " + pattern.error().detail};
    }
  }
  options.tags = *std::move(tags);
  options.acks = given->acks != 0;
  options.relay_factor = static_cast<std::uint8_t>(given->relay_factor);
  options.timeout = gossipod::Duration{given->timeout};
  return options;
}

}  // namespace

namespace gossipod::capi {

static void record(Operation& operation, Serf::Query sent) {
  operation.attachment().query = {new gossipod_query{std::move(sent)}, gossipod_query_free};
  operation.succeed(0);
}

static void record(Operation& operation, std::optional<serf::Reply> reply) {
  operation.attachment().reply = view_of(std::move(reply));
  operation.succeed(0);
}

}  // namespace gossipod::capi

gossipod_status gossipod_send_query(gossipod_node* node, const char* name, size_t size,
                                    const void* payload, size_t payload_size,
                                    const gossipod_query_options* options, gossipod_query** query,
                                    gossipod_error* error) {
  GOSSIPOD_ASSERT(query != nullptr);
  *query = nullptr;
  const auto send = [&](Serf* self, const auto&... request) {
    return self->query(request...).transform([&](Serf::Query sent) {
      *query = new gossipod_query{std::move(sent)};
    });
  };
  return capi::call(error, send, checked(capi::serf_of, node), capi::name_argument(name, size),
                    capi::payload_argument(payload, payload_size),
                    checked(query_options_of, options));
}

void gossipod_begin_send_query(gossipod_node* node, const char* name, size_t size,
                               const void* payload, size_t payload_size,
                               const gossipod_query_options* options, uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::query, checked(capi::serf_of, node),
              capi::name_argument(name, size), capi::payload_argument(payload, payload_size),
              checked(query_options_of, options));
}

gossipod_query* gossipod_done_take_query(gossipod_done* done) {
  GOSSIPOD_ASSERT(done != nullptr);
  return static_cast<capi::Outcome*>(done)->attachment.query.release();
}

const gossipod_reply* gossipod_query_next(gossipod_query* query) {
  GOSSIPOD_ASSERT(query != nullptr);
  return capi::call_or_default([&] {
    query->shown = view_of(query->query.next());
    return query->shown.get();
  });
}

void gossipod_begin_query_next(gossipod_node* node, gossipod_query* query, uint64_t tag) {
  GOSSIPOD_ASSERT(query != nullptr);
  const auto next = [&](const Serf&, const auto& cancel, const auto& done) {
    SerfAsync::next_reply(query->query, cancel, done);
  };
  capi::begin(node, tag, next, checked(capi::serf_of, node));
}

const gossipod_reply* gossipod_done_reply(const gossipod_done* done) {
  GOSSIPOD_ASSERT(done != nullptr);
  return static_cast<const capi::Outcome*>(done)->attachment.reply.get();
}

void gossipod_query_free(gossipod_query* query) { delete query; }
