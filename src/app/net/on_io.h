// Helpers that run completion callbacks and timers on the io_context's thread.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <utility>

namespace gossipod::app {

// Wraps `done` so that any thread can complete it. It runs and is destroyed on `io`'s thread.
template <class T>
SerfAsync::Done<T> on_io(asio::io_context& io, SerfAsync::Done<T> done) {
  return [&io, held = std::make_shared<SerfAsync::Done<T>>(std::move(done))](Result<T> result) {
    asio::post(
        io, [call = std::exchange(*held, nullptr), result = std::move(result)] { call(result); });
  };
}

// Calls `call` whenever the Asio descriptor is readable, until it is closed or released.
template <class Descriptor>
void call_when_readable(Descriptor& descriptor, std::function<void()> call) {
  descriptor.async_wait(Descriptor::wait_read,
                        [&descriptor, call = std::move(call)](std::error_code error) {
                          if (error) return;
                          call();
                          call_when_readable(descriptor, call);
                        });
}

// Replaces any pending wait on `timer`.
inline void call_after(asio::steady_timer& timer, Duration time, std::function<void()> call) {
  timer.expires_after(time);
  timer.async_wait([call = std::move(call)](std::error_code cancelled) {
    if (!cancelled) call();
  });
}

}  // namespace gossipod::app
