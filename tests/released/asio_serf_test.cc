// asio_serf.h, and later additions to asio_async.h: the arguments and result type of each
// operation. It only has to compile.
#include <gossipod/asio_async.h>
#include <gossipod/asio_serf.h>

namespace {

using namespace gossipod;

template <class T>
using Takes = void (*)(Result<T>);

[[maybe_unused]] inline void every_operation(const Serf& node, const Serf::Query& query,
                                             const asio::any_io_executor& executor) {
  const AsioSerf on{node, executor};
  on.async_join({"seed"}, JoinOptions{}, serf::Replay::no, Takes<JoinReport>{});
  on.async_leave(Takes<void>{});
  on.async_leave(Takes<void>{}, AsioSerf::forever);
  on.async_force_leave("bert", true, Takes<void>{});
  on.async_set_tags(serf::Tags{}, Takes<void>{});
  on.async_event("deploy", "v42", true, Takes<void>{});
  on.async_respond(serf::QueryId{}, "low", Takes<void>{});
  on.async_query("load", "cpu", serf::QueryOptions{}, Takes<Serf::Query>{});
  on.async_next_reply(query, Takes<std::optional<serf::Reply>>{});
  on.async_keys(serf::KeyAction::list, std::vector<std::uint8_t>{}, Takes<serf::KeyReport>{});
  on.async_next_event(Takes<serf::Event>{});
  on.async_next_event(Takes<serf::Event>{}, AsioSerf::forever);
  on.async_event_within("deploy", "v42", true, Duration{1}, Takes<void>{});
  on.async_leave_for_restart(Takes<void>{});
  on.async_leave_for_restart(Takes<void>{}, AsioSerf::forever);
}

[[maybe_unused]] inline void later_operations(const AsioGossipod& on) {
  on.async_broadcast_within("hello", Duration{1}, Takes<void>{});
  on.async_update_state(StateBatch{}, Takes<Stamp>{});
  on.async_sync_state(Takes<void>{});
  on.async_sync_state(Takes<void>{}, Duration{1});
}

}  // namespace
