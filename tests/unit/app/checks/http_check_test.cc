// URL parsing and status handling. tests/integration/command/run_test.py covers the whole command.
#include "app/checks/http_check.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <thread>

#include "app/net/socket_address.h"

namespace gossipod::app {
namespace {

// "127.0.0.1:8080 as localhost:8080 /health", or the error.
std::string read(std::string_view url) {
  const auto target =
      parse_check_target({.kind = CheckDefinition::Kind::http, .target = std::string{url}});
  if (!target) return "refused: " + target.error().detail;
  return target->host + ":" + std::to_string(target->port) + " as " + target->authority + " " +
         target->path;
}

TEST(HttpCheck, AcceptsHttpUrls) {
  EXPECT_EQ(read("http://127.0.0.1:8080/health"), "127.0.0.1:8080 as 127.0.0.1:8080 /health");
  EXPECT_EQ(read("http://localhost:8080/a/b?c=/d#e"), "localhost:8080 as localhost:8080 /a/b?c=/d");
  EXPECT_EQ(read("http://[::1]:80"), "::1:80 as [::1]:80 /");
  EXPECT_EQ(read("http://127.0.0.2?x"), "127.0.0.2:80 as 127.0.0.2 /?x");
  EXPECT_EQ(read("http://web.example/"), "web.example:80 as web.example /");
}

TEST(HttpCheck, HttpsUrlsNeedABuildWithTls) {
#ifdef GOSSIPOD_WITH_TLS
  EXPECT_EQ(read("https://web.example/a"), "web.example:443 as web.example /a");
  EXPECT_EQ(read("https://[::1]:8443"), "::1:8443 as [::1]:8443 /");
#else
  EXPECT_NE(read("https://web.example/a").find("-DGOSSIPOD_TLS=ON"), std::string::npos);
#endif
}

TEST(HttpCheck, RejectsOtherUrls) {
  for (const std::string_view url :
       {"", "127.0.0.1:80/", "https://", "HTTP://127.0.0.1/", "http://", "http:///path",
        "http://10.0.0/", "http://a,b/", "http://127.0.0.1:0/", "http://127.0.0.1:99999/",
        "http://me@127.0.0.1/", "http://[::1/", "http://127.0.0.1/a b",
        "http://127.0.0.1/\r\nX: y"}) {
    const std::string result = read(url);
    EXPECT_TRUE(result.starts_with("refused: ")) << url << ": " << result;
  }
}

// Serves `response` on the loopback address `ip`, and returns the result of checking `host`.
std::string check_server(std::string_view response, const std::string& ip = "127.0.0.1",
                         const std::string& host = "127.0.0.1") {
  SocketAddress address = SocketAddress::resolve(ip + ":0")->front();
  const runtime::Fd server = address.open_stream();
  if (bind(server.get(), address.get(), address.size) != 0 || listen(server.get(), 1) != 0 ||
      getsockname(server.get(), address.get(), &address.size) != 0)
    return "cannot listen";
  const std::string port = std::to_string(address.endpoint()->port);
  // Bound without listening, so that this port refuses IPv4 and belongs to no other program.
  const SocketAddress v4 = SocketAddress::resolve("127.0.0.1:" + port)->front();
  const runtime::Fd refusing = v4.open_stream();
  if (ip != "127.0.0.1" && bind(refusing.get(), v4.get(), v4.size) != 0)
    return check_server(response, ip, host);

  const std::jthread serve{[&](const std::stop_token& stop) {
    for (pollfd wait{server.get(), POLLIN, 0}; poll(&wait, 1, 20) <= 0;) {
      if (stop.stop_requested()) return;
    }
    const runtime::Fd client{accept(server.get(), nullptr, nullptr)};
    std::array<char, 1024> request{};
    recv(client.get(), request.data(), request.size(), 0);
    send(client.get(), response.data(), response.size(), MSG_NOSIGNAL);
  }};
  asio::io_context io;
  CheckLoop loop{io};
  const CheckDefinition check{.kind = CheckDefinition::Kind::http,
                              .target = "http://" + host + ":" + port,
                              .timeout = std::chrono::seconds{30}};
  CheckResult result;
  std::make_shared<HttpCheck>(loop, check)->start([&](const CheckResult& got) { result = got; });
  io.run();
  return result.passed ? "ok" : result.output;
}

TEST(HttpCheck, SkipsInterimResponses) {
  const std::string hints = "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n";
  EXPECT_EQ(check_server(hints + "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"), "ok");
  EXPECT_EQ(check_server("HTTP/1.1 100 Continue\r\n\r\n" + hints + "HTTP/1.1 503 Busy\r\n\r\n"),
            "HTTP/1.1 503 Busy");
  EXPECT_EQ(check_server("HTTP/1.1 102 Processing\n\nHTTP/1.1 204 No Content\n\n"), "ok");
  EXPECT_EQ(check_server(hints), "the response has no final HTTP status");
}

TEST(HttpCheck, ToleratesMalformedAndConflictingFields) {
  for (const std::string fields :
       {"Content-Length: 9\r\nTransfer-Encoding: chunked",
        "Transfer-Encoding: chunked\r\nContent-Length: 9",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked",
        "Transfer-Encoding: chunked, chunked", "Transfer-Encoding: chunked,",
        "X Y : a\r\nTransfer-Encoding: chunked"}) {
    const std::string header = "HTTP/1.1 200 OK\r\n" + fields + "\r\n";
    EXPECT_EQ(check_server(header + "\r\n2\r\nok\r\n0\r\n\r\n"), "ok") << fields;
    EXPECT_NE(check_server(header + "\r\n2\r\nok\r\n"), "ok") << fields;
    EXPECT_NE(check_server(header), "ok") << fields;
  }
}

TEST(HttpCheck, TheStatusLineIsSufficient) {
  for (const char* response : {"HTTP/1.1 200 OK\n\nok\n", "HTTP/1.0 200\r\n\r\n", "HTTP/1.1 200 OK",
                               "HTTP/1.1 200 OK\r\nnot a header\r\n\r\n"})
    EXPECT_EQ(check_server(response), "ok") << response;
  for (const char* response : {"", "SSH-2.0-OpenSSH\r\n", "HTTP/1.1 20", "HTTP/1.1 2xx OK\r\n\r\n"})
    EXPECT_EQ(check_server(response), "the response has no final HTTP status") << response;
}

TEST(HttpCheck, AStatusHasThreeDigits) {
  for (const std::string status : {"2000", "200OK", "0200", "+20", "099"}) {
    EXPECT_EQ(check_server("HTTP/1.1 " + status + " OK\r\n\r\n"),
              "the response has no final HTTP status");
  }
}

TEST(HttpCheck, ATruncatedOrMalformedBodyFails) {
  const std::string ok = "HTTP/1.1 200 OK\r\n", chunked = "Transfer-Encoding: chunked\r\n\r\n";
  const std::string large = "Content-Length: 300000\r\n\r\n" + std::string(299999, 'x');
  for (const std::string& rest :
       {large, std::string{"Content-Ty"}, std::string{"A: b\r\n"}, chunked, chunked + "2\r\nok\r\n",
        chunked + "ok\r\n", chunked + "1\r\nok\r\n0\r\n\r\n", std::string{"Content-Length: 2\r\n"},
        chunked + " \r\n\r\n", chunked + "0 0\r\n\r\n", chunked + "0\r\nA: b\r\n",
        std::string{"Content-Length: -1\r\n\r\n"}}) {
    EXPECT_NE(check_server(ok + rest).find("received so far: HTTP/1.1 200 OK"), std::string::npos)
        << rest.substr(0, 60);
  }
  EXPECT_EQ(check_server(ok + large + "x"), "ok");
  EXPECT_EQ(check_server(ok + "Transfer-Encoding: chunked, gzip\r\n\r\nno chunks"), "ok");
  EXPECT_EQ(check_server(ok + chunked + "2;a=b\r\nok\r\n0\r\nExpires: 0\r\n\r\n"), "ok");
}

// Expects a response that is complete with its last byte, however it is split.
void expect_body(std::string_view text, const std::string& body) {
  for (std::size_t piece = 1; piece <= text.size(); ++piece) {
    HttpResponse response{false};
    for (std::size_t at = 0; at < text.size(); at += piece) {
      EXPECT_FALSE(response.is_complete()) << piece;
      response.add(text.substr(at, piece));
    }
    EXPECT_TRUE(response.is_complete()) << piece << response.error();
    EXPECT_EQ(response.summary(), "HTTP/1.1 200 OK\n" + body) << piece;
  }
}

TEST(HttpResponse, MayArriveInPiecesOfAnySize) {
  expect_body(
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
      "2\r\nok\r\n0\r\nA: b\r\n\r\n",
      "ok");
}

TEST(HttpResponse, ChunkSizesMayBePaddedAndTheTrailerMayHaveAnyField) {
  expect_body(
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
      "a  \r\n1 \r\n2 \r\n3 \r\n 2;a=b\t\r\nok\r\n0 \r\nContent-Length: 12\r\n\r\n",
      "1 \r\n2 \r\n3 ok");
}

TEST(HttpResponse, AFieldMayBeFoldedOverSeveralLines) {
  const std::string ok = "HTTP/1.1 200 OK\r\n", chunks = "\r\n2\r\nok\r\n0\r\n\r\n";
  expect_body(ok + "Transfer-Encoding:\r\n chunked\r\n" + chunks, "ok");
  expect_body(ok + "Transfer-Encoding: identity,\r\n\tchunked\r\nA: b\r\n c\r\n" + chunks, "ok");
  expect_body(ok + "Content-Length:\r\n 2\r\n\r\nok", "ok");
  expect_body(ok + "A: b\r\n Content-Length: 9\r\nContent-Length: 2\r\n\r\nok", "ok");
  expect_body(ok + "A: b\r\n \r\n\t\r\nContent-Length: 2\r\n\r\nok", "ok");
  EXPECT_NE(check_server(ok + "A: b\r\n \r\nContent-Length: 50\r\n\r\nshort"), "ok");
  EXPECT_NE(check_server(ok + "Transfer-Encoding:\r\n chunked\r\n\r\n2\r\nok\r\n"), "ok");
}

TEST(HttpResponse, AnEmptyChunkedBodyMayArriveByteByByte) {
  HttpResponse response{false};
  response.add("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
  for (const char* byte : {"0", "\r", "\n", "\r", "\n"}) response.add(byte);
  EXPECT_TRUE(response.is_complete());
}

TEST(HttpResponse, AResponseToHeadHasNoBody) {
  HttpResponse response{true};
  response.add("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n");
  EXPECT_TRUE(response.is_complete());
}

TEST(HttpResponse, TheHeaderAndTheTrailerAreLimited) {
  for (const char* start : {"", "Transfer-Encoding: chunked\r\n\r\n0\r\n"}) {
    for (const std::size_t size : {60000U, 70000U}) {
      HttpResponse response{false};
      response.add(std::string{"HTTP/1.1 200 OK\r\n"} + start + "A: " + std::string(size, 'x') +
                   "\r\n\r\n");
      EXPECT_EQ(response.error().empty(), size == 60000U) << start << response.error();
      EXPECT_FALSE(response.error().contains("need more"));
    }
  }
}

TEST(HttpResponse, AHugeContentLengthReservesNoMemory) {
  HttpResponse response{false};
  response.add("HTTP/1.1 200 OK\r\nContent-Length: 999999999999999\r\n\r\nok");
  EXPECT_EQ(response.error(), "");
  EXPECT_EQ(response.summary(), "HTTP/1.1 200 OK\nok");
}

TEST(HttpCheck, ErrorsRepeatNoCredentials) {
  using enum CheckDefinition::Kind;
  for (const CheckDefinition& check :
       {CheckDefinition{.kind = http, .target = "https://me:hunter2@a/"},
        CheckDefinition{.kind = http, .target = "a/?token=hunter2"},
        CheckDefinition{.kind = http, .target = "http://a/", .headers = {{"Token: hunter2", ""}}},
        CheckDefinition{.kind = tcp, .target = "redis://:hunter2@a:1"}})
    EXPECT_EQ(validate_check(check).error().detail.find("hunter2"), std::string::npos);
}

TEST(HttpCheck, TheOutputHasTheStatusLineAndTheBody) {
  const std::string line = "HTTP/1.1 500 Oops";
  EXPECT_EQ(check_server(line + "\r\nContent-Length: 7\r\n\r\nno disk"), line + "\nno disk");
  EXPECT_EQ(check_server(line + "\r\nTransfer-Encoding: chunked\r\n\r\n" +
                         "3\r\nno \r\n4\r\ndisk\r\n0\r\n\r\n"),
            line + "\nno disk");
}

TEST(HttpCheck, RefusesTextThatWouldBreakTheRequest) {
  const auto valid = [](const char* method, const char* name, const char* value) {
    return static_cast<bool>(validate_check({.kind = CheckDefinition::Kind::http,
                                             .target = "http://localhost/",
                                             .method = method,
                                             .headers = {{name, value}}}));
  };
  EXPECT_TRUE(valid("POST", "X-Token", "a b"));
  EXPECT_FALSE(valid("GET /", "X-Token", "a"));
  EXPECT_FALSE(valid("GET", "X-Token:", "a"));
  EXPECT_FALSE(valid("GET", "X-Token", "a\r\nb: c"));
  EXPECT_FALSE(valid("GET", "content-length", "3"));
}

TEST(HttpCheck, LocalhostTriesBothAddressFamilies) {
  constexpr std::string_view response = "HTTP/1.1 200 OK\r\n\r\n";
  EXPECT_EQ(check_server(response, "127.0.0.1", "localhost"), "ok");
  EXPECT_EQ(check_server(response, "[::1]", "localhost"), "ok");
  EXPECT_EQ(check_server(response, "[::1]", "127.0.0.1"), "Connection refused");
}

}  // namespace
}  // namespace gossipod::app
