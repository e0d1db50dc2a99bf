#include "capi/endpoint_text.h"

#include <string>

namespace gossipod::capi {

void EndpointText::assign(const Endpoint& endpoint) {
  thread_local Endpoint cached_endpoint;
  thread_local EndpointText cached;
  if (cached.size_ == 0 || endpoint != cached_endpoint) {
    const std::string text = to_string(endpoint);
    cached = {};
    cached.size_ = static_cast<std::uint8_t>(text.copy(cached.text_.data(), text_.size() - 1));
    cached_endpoint = endpoint;
  }
  *this = cached;
}

}  // namespace gossipod::capi
