// Outcomes and timers as calls on the io_context's thread.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <utility>

namespace gossipod::app {

// For the library, which tells outcomes on any thread. `done` is also destroyed on ours.
template <class T>
SerfAsync::Done<T> on_io(asio::io_context& io, SerfAsync::Done<T> done) {
  return [&io, held = std::make_shared<SerfAsync::Done<T>>(std::move(done))](Result<T> result) {
    asio::post(
        io, [call = std::exchange(*held, nullptr), result = std::move(result)] { call(result); });
  };
}

// Instead of what the timer waited for.
inline void call_after(asio::steady_timer& timer, Duration time, std::function<void()> call) {
  timer.expires_after(time);
  timer.async_wait([call = std::move(call)](std::error_code cancelled) {
    if (!cancelled) call();
  });
}

}  // namespace gossipod::app
