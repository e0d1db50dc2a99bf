#include "swim/sync/push_pull_encoder.h"

#include <algorithm>
#include <bit>
#include "swim/common/alive_message.h"
#include "wire/codec.h"

namespace gossipod::swim {

Bytes PushPullEncoder::user_state(bool join) const {
  Bytes state;
  if (context_.delegate != nullptr) state = context_.delegate->local_state(join);
  return state.size() > limits::user_state_max ? Bytes{} : state;  // no peer would take it
}

SharedBytes PushPullEncoder::question(const PushPullRequest& request) {
  if (!request.again && !request.brief) return state({.join = request.join});
  const auto places = static_cast<std::uint32_t>(table_.slots());
  About about{.first = places, .accuses_at = request.accuses_at};
  if (request.brief) about.also = table_.find(request.peer->name());
  if (request.incremental) {
    // The seed also learns of the members that joined elsewhere.
    const auto [first, omitted, since] = mass_join_.begin_increment();
    about = {.first = first, .omitted = omitted, .sync = {.since = since}};
    return std::make_shared<const LargeBytes>(encode(false, {}, about));
  }
  // Only a complete response shows whether this node's name has become free.
  if (request.again && !names_.name_in_use()) about.sync.digest = table_.digest();
  if (request.again && places > CatchUp::large_from) about.first = places - newest_listed;
  return std::make_shared<const LargeBytes>(encode(false, user_state(false), about));
}

PushPullEncoder::Scope PushPullEncoder::scope_of(const wire::PushPull& request) const {
  const wire::SyncFields& sync = request.sync();
  // A delegate is shown the encoded records of a join, so those keep memberlist's form.
  if (request.join() || sync.level == 0 || !comparison_.uses_extensions()) {
    return {.join = request.join(), .form = sync.level > 0 ? Form::keyed : Form::memberlist};
  }
  const auto places = static_cast<std::uint32_t>(table_.slots());
  if (sync.since == 0) {
    const bool agrees = sync.digest != 0 && sync.digest == table_.digest();
    return {.form = Form::compact, .first = agrees ? places : 0};
  }
  // Up to an eighth more is sent, so that many requests share one response.
  const std::uint32_t since = std::min(sync.since, places);
  const std::uint32_t step = std::bit_floor(std::max((places - since) / 8, 1u));
  return {.form = Form::compact, .incremental = true, .first = since - since % step};
}

SharedBytes PushPullEncoder::state(const Scope& scope) {
  const Bytes users = scope.incremental ? Bytes{} : user_state(scope.join);
  Cached& cached = cached_[scope.form == Form::compact ? 2 : scope.join ? 1 : 0];
  if (cached.epoch == table_.epoch() && cached.scope == scope &&
      cached.level == mass_join_.level() && std::ranges::equal(cached.user_state, users)) {
    if (SharedBytes bytes = cached.bytes.lock()) return bytes;
  }
  cached.user_state.assign(users.begin(), users.end());
  cached.epoch = table_.epoch();
  cached.scope = scope;
  cached.level = mass_join_.level();
  const About about{.first = scope.first,
                    .form = scope.form,
                    .sync = {.digest = scope.incremental ? table_.digest() : 0}};
  auto bytes = std::make_shared<const LargeBytes>(encode(scope.join, cached.user_state, about));
  cached.bytes = bytes;
  return bytes;
}

LargeBytes PushPullEncoder::encode(bool join, Bytes user_state, const About& about) const {
  LargeBytes out;
  const auto append = [&](std::size_t bytes, const auto& write) {
    const std::size_t start = out.size();
    if (start + bytes > out.capacity()) reserve(out, 2 * (start + bytes));
    out.resize(start + bytes);
    wire::Writer writer{MutableBytes{out}.subspan(start)};
    write(writer);
    GOSSIPOD_ASSERT(writer.ok());
    out.resize(start + writer.size());
  };
  const auto append_record = [&](const Identity& who, const Belief& belief) {
    const wire::Record record{.name = who.name(),
                              .address = who.address(),
                              .port = who.endpoint().port,
                              .metadata = who.metadata(),
                              .incarnation = belief.incarnation,
                              .state = static_cast<std::int64_t>(belief.state),
                              .versions = version_bytes(who)};
    append(record_overhead_max + record.name.size() + record.metadata.size(),
           [&](wire::Writer& writer) {
             if (about.form == Form::compact) return wire::encode_compact(writer, record);
             wire::encode(writer, record);
           });
  };
  const auto append_row = [&](MemberIndex member) {
    // A dead record is only a suspicion to the receiver, so it needs no witness.
    const Row& row = table_[member];
    MemberState state = is_gone(row.state) ? row.state : row.shared_state();
    // memberlist would believe a removal at once, and gossip it as the member's own leave.
    if (row.removed && about.form == Form::memberlist) state = MemberState::dead;
    const bool is_accused = about.accuses_at && member == about.also;
    append_record(*row.identity, is_accused ? Belief{MemberState::suspect, *about.accuses_at}
                                            : Belief{state, row.incarnation});
  };
  const auto for_each_listed = [&](const auto& visit) {
    if (about.also) visit(*about.also);
    const auto places = static_cast<std::uint32_t>(table_.slots());
    for (std::uint32_t place = about.first; place < places; ++place) {
      const MemberIndex member{place};
      const bool omitted = place >= about.omitted.first && place < about.omitted.end;
      if (member != context_.self && table_[member].identity && !omitted) visit(member);
    }
  };
  const auto& former = local_.former();
  std::size_t count = former ? 2 : 1;
  for_each_listed([&](MemberIndex) { ++count; });
  constexpr std::size_t header_bytes_max = 96;
  out.reserve(header_bytes_max + count * row_bytes_usual + user_state.size());
  wire::PushPullHeader header{.join = join,
                              .nodes = static_cast<std::int64_t>(count),
                              .user_state_length = static_cast<std::int64_t>(user_state.size())};
  if (comparison_.uses_extensions()) {
    header.sync = mass_join_.level();
    header.next = static_cast<std::uint32_t>(table_.slots());
    header.since = about.sync.since;
    header.digest = about.sync.digest;
  }
  append(header_bytes_max, [&](wire::Writer& writer) { wire::encode(writer, header); });
  // Whoever knows us at our old address has to take leave of that first.
  if (former) append_record(*former->who, {MemberState::left, former->number});
  append_row(context_.self);
  for_each_listed(append_row);
  gossipod::append(out, user_state);
  shrink_to_fit(out);
  return out;
}

}  // namespace gossipod::swim
