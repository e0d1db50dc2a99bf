// HttpCheck: sends one request, and passes if a complete response with a 2xx status arrives within
// the timeout. Redirects are not followed.
#pragma once

#include <array>
#include <asio/buffer.hpp>
#include <string>

#include "app/checks/http_response.h"
#include "app/checks/tcp_check.h"

namespace gossipod::app {

class HttpCheck : public TcpCheck {
 public:
  using TcpCheck::TcpCheck;

 protected:
  // The HTTPS check overrides these.
  virtual void write_some(asio::const_buffer bytes, const Step& next);
  virtual void read_some(asio::mutable_buffer bytes, const Step& next);
  [[nodiscard]] virtual bool is_established() { return true; }
  [[nodiscard]] virtual std::string describe(std::error_code error) { return error.message(); }

 private:
  void on_connected() override;
  void write(asio::const_buffer rest);
  void read();
  void fail(const std::string& why);

  std::string request_;
  std::array<char, 16384> received_{};
  HttpResponse response_{check_.method == "HEAD"};
};

}  // namespace gossipod::app
