#include "app/agent/rpc/request_reader.h"

#include <utility>

namespace gossipod::app::agent::rpc {
namespace {

template <class... Known>
void choose_body(std::string_view command, std::variant<UnknownRequest, Known...>& body) {
  ((command == Known::command ? void(body.template emplace<Known>()) : void()), ...);
}

bool is_bodiless(const RequestBody& body) {
  return std::visit([]<class T>(const T&) { return std::derived_from<T, NoBody>; }, body);
}

}  // namespace

Result<std::optional<Request>> RequestReader::next(std::size_t bytes_max) {
  while (!begun_ || !is_bodiless(begun_->body)) {
    const auto value = values_.next(bytes_max);
    if (!value) return value.error();
    if (value->empty()) return std::optional<Request>{};
    if (begun_) {
      if (std::visit([&](auto& body) { return decode(*value, body); }, begun_->body)) break;
      return Error{Errc::protocol, "", "a body that does not fit its command"};
    }
    RequestHeader header;
    if (!decode(*value, header)) return Error{Errc::protocol, "", "no header of a request"};
    begun_.emplace().seq = header.seq;
    choose_body(header.command, begun_->body);
  }
  return std::exchange(begun_, std::nullopt);
}

}  // namespace gossipod::app::agent::rpc
