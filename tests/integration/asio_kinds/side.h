// A node on an io_context, behind an interface that needs no Asio headers.
#pragma once

#include <gossipod/config.h>
#include <gossipod/error.h>

#include <memory>
#include <string>

namespace gossipod::test {

class Side {
 public:
  virtual ~Side() = default;
  virtual void turn() = 0;  // runs its event loop briefly, and the context's ready handlers
  [[nodiscard]] virtual std::string address() const = 0;
  [[nodiscard]] virtual std::size_t members() const = 0;
  [[nodiscard]] virtual std::string received() const = 0;  // all received messages, concatenated

  // Each function starts an operation, which stores its result in `done`.
  virtual void join(const std::string& seed) = 0;
  virtual void send(const std::string& member, const std::string& text) = 0;
  virtual void wait_forever() = 0;  // waits for an unreachable member count until cancelled
  virtual void cancel() = 0;
  virtual void leave() = 0;
  std::string done;  // "", "ok" or an error code
};

std::unique_ptr<Side> standalone_side(const Config& config);
std::unique_ptr<Side> boost_side(const Config& config);

}  // namespace gossipod::test
