// Serves the status page files, which CMake embeds in the executable.
#include <algorithm>
#include <array>

#include "app/agent/api/call.h"

namespace gossipod::app::agent::api {
namespace {

struct PageFile {
  std::string_view name, content_type, content;
};
constexpr auto page_files = std::to_array<PageFile>({
#include <page_files.inc>
});

}  // namespace

// The redirect is relative because a proxy may add a path prefix.
void get_root(const Call& call) { call.reply(http::Response{302}.with("Location", "ui/")); }

void get_page(const Call& call) {
  const std::string_view name = call.name.empty() ? std::string_view{"index.html"} : call.name;
  const auto* const file = std::ranges::find(page_files, name, &PageFile::name);
  if (file == page_files.end()) return call.reply(http::problem(404, "unknown_path", "not found"));
  call.reply(http::Response{200, file->content_type, std::string{file->content}}.with(
      "Content-Security-Policy",
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
      "img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
      "require-trusted-types-for 'script'"));
}

}  // namespace gossipod::app::agent::api
