#include "app/agent/rpc/request_reader.h"

#include <utility>

namespace gossipod::app::agent::rpc {
namespace {

template <class... Known>
void choose_body(std::string_view command, std::variant<UnknownRequest, Known...>& body) {
  ((command == Known::command ? void(body.template emplace<Known>()) : void()), ...);
}

bool has_no_body(const RequestBody& body) {
  return std::visit([]<class T>(const T&) { return std::derived_from<T, NoBody>; }, body);
}

}  // namespace

Result<std::optional<Request>> RequestReader::next(std::size_t bytes_max) {
  while (!pending_ || !has_no_body(pending_->body)) {
    const auto value = values_.next(bytes_max);
    if (!value) return value.error();
    if (value->empty()) return std::optional<Request>{};
    if (pending_) {
      if (std::visit([&](auto& body) { return decode(*value, body); }, pending_->body)) break;
      return Error{Errc::protocol, "", "invalid request body"};
    }
    RequestHeader header;
    if (!decode(*value, header)) return Error{Errc::protocol, "", "invalid request header"};
    pending_.emplace().seq = header.seq;
    choose_body(header.command, pending_->body);
  }
  return std::exchange(pending_, std::nullopt);
}

}  // namespace gossipod::app::agent::rpc
