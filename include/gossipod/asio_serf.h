// AsioSerf: Serf's blocking calls as Asio asynchronous operations. The rules in
// gossipod/asio_async.h apply. The comment on each operation gives its completion signature.
//
//   const gossipod::AsioSerf on{node, context.get_executor()};
//   auto query = co_await on.async_query(name, payload, options, asio::use_awaitable);
//   auto reply = co_await on.async_next_reply(*query, asio::use_awaitable);
#pragma once

#include <gossipod/asio_async.h>
#include <gossipod/serf.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::inline v0 {  // NOLINT(modernize-concat-nested-namespaces)
inline namespace GOSSIPOD_ASIO_NAMESPACE {

// NOLINTBEGIN(modernize-use-nodiscard): the token decides whether a call returns anything
class AsioSerf {
 public:
  static constexpr Duration forever = AsioGossipod::forever;

  AsioSerf(const Serf& node, asio::any_io_executor executor)
      : node_{&node}, below_{node.node(), std::move(executor)} {}

  // void(Result<JoinReport>)
  template <class Token>
  auto async_join(std::vector<std::string> seeds, const JoinOptions& options, serf::Replay replay,
                  Token&& token) const {
    return below_.initiate<JoinReport>(
        options.longest,
        [node = node_, seeds = std::move(seeds), options, replay](std::stop_token cancel,
                                                                  auto done) {
          JoinOptions with = options;
          with.cancel = std::move(cancel);
          SerfAsync::join(*node, seeds, with, replay, std::move(done));
        },
        std::forward<Token>(token), options.cancel);
  }
  // void(Result<void>), also for the next five operations.
  template <class Token>
  auto async_leave(Token&& token, Duration longest = forever) const {
    return call<void>(longest, std::forward<Token>(token), SerfAsync::leave);
  }
  template <class Token>
  auto async_leave_for_restart(Token&& token, Duration longest = forever) const {
    return call<void>(longest, std::forward<Token>(token), SerfAsync::leave_for_restart);
  }
  template <class Token>
  auto async_force_leave(std::string member, bool prune, Token&& token,
                         Duration timeout = forever) const {
    return call<void>(timeout, std::forward<Token>(token), SerfAsync::force_leave,
                      std::move(member), prune);
  }
  template <class Token>
  auto async_set_tags(serf::Tags tags, Token&& token, Duration timeout = forever) const {
    return call<void>(timeout, std::forward<Token>(token), SerfAsync::set_tags, std::move(tags));
  }
  template <class Token>
  auto async_event(std::string name, std::string payload, bool coalesce, Token&& token) const {
    return call<void>(forever, std::forward<Token>(token), SerfAsync::event, std::move(name),
                      std::move(payload), coalesce);
  }
  template <class Token>
  auto async_event_within(std::string name, std::string payload, bool coalesce, Duration longest,
                          Token&& token) const {
    return call<void>(forever, std::forward<Token>(token), SerfAsync::event_within, std::move(name),
                      std::move(payload), coalesce, longest);
  }
  template <class Token>
  auto async_respond(serf::QueryId query, std::string payload, Token&& token) const {
    return call<void>(forever, std::forward<Token>(token), SerfAsync::respond, query,
                      std::move(payload));
  }
  // void(Result<Serf::Query>)
  template <class Token>
  auto async_query(std::string name, std::string payload, serf::QueryOptions options,
                   Token&& token) const {
    return call<Serf::Query>(forever, std::forward<Token>(token), SerfAsync::query, std::move(name),
                             std::move(payload), std::move(options));
  }
  // void(Result<std::optional<serf::Reply>>), with nullopt after the last reply.
  template <class Token>
  auto async_next_reply(const Serf::Query& query, Token&& token) const {
    return below_.initiate<std::optional<serf::Reply>>(
        forever,
        [query](const std::stop_token& cancel, auto done) {
          SerfAsync::next_reply(query, cancel, std::move(done));
        },
        std::forward<Token>(token));
  }
  // void(Result<serf::KeyReport>)
  template <class Token>
  auto async_keys(serf::KeyAction action, std::vector<std::uint8_t> key, Token&& token,
                  Duration timeout = forever) const {
    return call<serf::KeyReport>(timeout, std::forward<Token>(token), SerfAsync::keys, action,
                                 std::move(key));
  }
  // void(Result<serf::Event>)
  template <class Token>
  auto async_next_event(Token&& token, Duration longest = forever) const {
    return call<serf::Event>(longest, std::forward<Token>(token), SerfAsync::next_event);
  }

 private:
  template <class T, class Token, class Command, class... Arguments>
  auto call(Duration limit, Token&& token, Command command, Arguments... arguments) const {
    return below_.call<T>(
        limit, std::forward<Token>(token),
        [node = node_, command](const Gossipod&, auto&&... rest) {
          command(*node, std::forward<decltype(rest)>(rest)...);
        },
        std::move(arguments)...);
  }

  const Serf* node_;
  AsioGossipod below_;
};
// NOLINTEND(modernize-use-nodiscard)

}  // namespace GOSSIPOD_ASIO_NAMESPACE
}  // namespace gossipod::inline v0
