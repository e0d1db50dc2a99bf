#include "app/checks/http_check.h"

#include <algorithm>
#include <string_view>

#include "app/text/text.h"

namespace gossipod::app {
namespace {

std::string check_request(const CheckDefinition& check, const CheckTarget& target) {
  std::string request = check.method + " " + target.path + " HTTP/1.1\r\n";
  const auto add = [&](std::string_view name, std::string_view value) {
    request.append(name).append(": ").append(value).append("\r\n");
  };
  const auto add_default = [&](std::string_view name, std::string_view value) {
    const auto same = [&](const auto& given) {
      return upper_case(given.first) == upper_case(name);
    };
    if (std::ranges::none_of(check.headers, same)) add(name, value);
  };
  add_default("Host", target.authority);
  add_default("User-Agent", "gossipod");
  add_default("Accept", "*/*");
  add_default("Connection", "close");
  for (const auto& [name, value] : check.headers) add(name, value);
  if (!check.body.empty() || (check.method != "GET" && check.method != "HEAD")) {
    add("Content-Length", std::to_string(check.body.size()));
  }
  return request + "\r\n" + check.body;
}

}  // namespace

void HttpCheck::write_some(asio::const_buffer bytes, const Step& next) {
  socket_.async_write_some(bytes, next);
}

void HttpCheck::read_some(asio::mutable_buffer bytes, const Step& next) {
  socket_.async_read_some(bytes, next);
}

void HttpCheck::on_connected() {
  after(time_left(), [this] { fail(timeout_text()); });
  request_ = check_request(check_, target_);
  write(asio::buffer(request_));
}

// A server may respond and close without reading the request. Reading therefore starts after the
// first write, which includes any TLS handshake, and a failed write does not fail the check.
void HttpCheck::write(asio::const_buffer rest) {
  write_some(rest, step([this, rest](std::error_code error, std::size_t bytes) {
               if (error && !is_established()) return fail(describe(error));
               if (!error && bytes < rest.size()) write(rest + bytes);
               if (rest.size() == request_.size()) read();
             }));
}

void HttpCheck::read() {
  read_some(asio::buffer(received_), step([this](std::error_code error, std::size_t bytes) {
              response_.add({received_.data(), bytes});
              if (error == asio::error::eof || error == asio::error::connection_reset)
                response_.close();
              if (response_.is_complete()) {
                return finish({.passed = response_.status() / 100 == 2,
                               .output = response_.summary(),
                               .http_status = response_.status()});
              }
              if (error && error != asio::error::eof) return fail(describe(error));
              response_.error().empty() ? read() : fail(response_.error());
            }));
}

void HttpCheck::fail(const std::string& why) {
  if (!is_established()) return finish({.output = "TLS handshake failed: " + why});
  const std::string received = response_.summary();
  finish({.output = received.empty() ? why : why + "; received so far: " + received});
}

}  // namespace gossipod::app
