// Which URLs are understood. tests/interop/run_test.py asks real servers.
#include "app/run/http_check.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace gossipod::app {
namespace {

// "127.0.0.1:8080 as localhost:8080 /health", or what is wrong.
std::string read(std::string_view url) {
  const auto target = parse_http_url(url, "--check-http");
  if (!target) return to_string(target.error());
  return to_string(target->endpoint) + " as " + target->host + " " + target->path;
}

TEST(HttpCheck, UrlsOfThisMachine) {
  EXPECT_EQ(read("http://127.0.0.1:8080/health"), "127.0.0.1:8080 as 127.0.0.1:8080 /health");
  EXPECT_EQ(read("http://localhost:8080/a/b?c=/d#e"), "127.0.0.1:8080 as localhost:8080 /a/b?c=/d");
  EXPECT_EQ(read("http://[::1]:80"), "[::1]:80 as [::1]:80 /");
  EXPECT_EQ(read("http://127.0.0.2?x"), "127.0.0.2:80 as 127.0.0.2 /?x");
}

TEST(HttpCheck, NoOtherUrls) {
  for (const std::string_view url :
       {"", "127.0.0.1:80/", "https://127.0.0.1/", "HTTP://127.0.0.1/", "http://", "http:///path",
        "http://10.0.0.1/", "http://example.com/", "http://0.0.0.0:80/", "http://127.0.0.1:0/",
        "http://127.0.0.1:99999/", "http://me@127.0.0.1/", "http://node/127.0.0.1:1/",
        "http://127.0.0.1/a b", "http://127.0.0.1/\r\nX: y"}) {
    const std::string said = read(url);
    EXPECT_TRUE(said.starts_with("--check-http: ")) << url << ": " << said;
  }
}

}  // namespace
}  // namespace gossipod::app
