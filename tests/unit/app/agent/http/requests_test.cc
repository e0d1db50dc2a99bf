// Incremental parsing of HTTP requests, and query decoding.
#include <gtest/gtest.h>

#include "app/agent/http/request_parser.h"

namespace gossipod::app::agent::http {
namespace {

using Parsed = RequestParser::Status;

Parsed in_pieces(RequestParser& parser, const std::string& bytes, std::size_t piece) {
  std::string input;
  Parsed status = Parsed::more;
  for (std::size_t at = 0; at < bytes.size() && status < Parsed::done; at += piece)
    status = parser.parse(input.append(bytes, at, piece));
  return status;
}

TEST(HttpRequests, AreTheSameHoweverTheyArrive) {
  const std::string bytes =
      "POST /a%20b?x=1 HTTP/1.1\r\nHOST: h\r\nAccept: a\r\nAccept: b\r\nTransfer-Encoding: chunked"
      "\r\n\r\n1\r\n{\r\n1;x=y\r\n}\r\n0\r\nHost: trailer\r\n\r\n";
  for (std::size_t piece = 1; piece <= bytes.size(); ++piece) {
    RequestParser parser;
    ASSERT_EQ(in_pieces(parser, bytes, piece), Parsed::done) << piece;
    const Request& request = parser.request();
    EXPECT_EQ(request.path(), "/a%20b");
    EXPECT_EQ(request.query(), "x=1");
    EXPECT_EQ(request.header("host"), "h");
    EXPECT_EQ(request.header("accept"), "a, b");
    EXPECT_EQ(request.body, "{}");
  }
}

TEST(HttpRequests, AnEmptyChunkedBodyMayArriveByteByByte) {
  RequestParser parser;
  EXPECT_EQ(in_pieces(parser, "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 1),
            Parsed::done);
}

TEST(HttpRequests, AreRejectedIfOversizedOrOfAmbiguousLength) {
  const std::string post = "POST / HTTP/1.1\r\n", endless(20'000, 'a');
  const std::string chunked = post + "Transfer-Encoding: chunked\r\n\r\n";
  std::string fields;
  for (int line = 0; line < 101; ++line) fields += "A: b\r\n";
  const std::vector<std::pair<std::string, Parsed>> cases{
      {post + fields + "\r\n", Parsed::header_too_large},
      {chunked + "0\r\nA: " + std::string(70'000, 'a') + "\r\n\r\n", Parsed::body_too_large},
      {"GET /" + endless, Parsed::header_too_large},
      {post + "A: " + endless, Parsed::header_too_large},
      {post + "Content-Length: 65537\r\n\r\n", Parsed::body_too_large},
      {chunked + "10001\r\n", Parsed::body_too_large},
      {chunked + "1;" + endless, Parsed::body_too_large},
      {chunked + "0\r\nA: " + endless, Parsed::body_too_large},
      {post + "Transfer-Encoding: gzip\r\n\r\n", Parsed::malformed},
      {post + "Content-Length: 1\r\nContent-Length: 2\r\n\r\n", Parsed::malformed},
      {post + "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n", Parsed::malformed},
  };
  for (const auto& [bytes, refusal] : cases) {
    for (const std::size_t piece : {7U, 8192U, 100'000U}) {
      RequestParser parser;
      EXPECT_EQ(in_pieces(parser, bytes, piece), refusal) << bytes.substr(0, 80) << piece;
    }
  }
}

TEST(HttpQueries, AreDecodedOnce) {
  EXPECT_EQ(parse_query("tag=a=b+c%2B%2541&&v&%ff="),
            (Pairs{{"tag", "a=b c+%41"}, {"v", ""}, {"\xff", ""}}));
  for (const char* bad : {"%", "a=%4", "a=%4g", "%-1"}) EXPECT_FALSE(parse_query(bad)) << bad;
}

}  // namespace
}  // namespace gossipod::app::agent::http
