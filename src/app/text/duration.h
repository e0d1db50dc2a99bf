// Text in and out: what people type, and bytes of strangers made fit to show.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/error.h>
#include <gossipod/time.h>

#include <string>
#include <string_view>

#include "app/text/text.h"

namespace gossipod::app {

// "10 s", "0.2 s".
[[nodiscard]] std::string in_seconds(Duration duration);

}  // namespace gossipod::app
