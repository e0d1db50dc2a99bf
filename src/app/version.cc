#include "app/version.h"

#include <gossipod/version.h>

namespace gossipod::app {

std::string version_text() {
  // The other two come from CMake: it knows what was found, and what of it is compiled in.
  return "gossipod " GOSSIPOD_VERSION_TEXT "\ntransports: " GOSSIPOD_TRANSPORTS
         "\nlibraries: " GOSSIPOD_LIBRARIES;
}

}  // namespace gossipod::app
