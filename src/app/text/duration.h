// Text in and out: what people type, and bytes of strangers made fit to show.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/error.h>
#include <gossipod/time.h>

#include <string>
#include <string_view>

#include "app/text/text.h"

namespace gossipod::app {

// "200ms", "1s", "1.5s", "2m", "1h"; invalid_config with `field` for anything else.
[[nodiscard]] Result<Duration> parse_duration(std::string_view text, std::string_view field);

// "10 s", "0.2 s".
[[nodiscard]] std::string in_seconds(Duration duration);

}  // namespace gossipod::app
