// The version, for C and C++: `#if GOSSIPOD_VERSION >= 2003` is 0.2.3 or newer. It is written here
// and nowhere else; the build and the packages read these three numbers.
#pragma once

#define GOSSIPOD_VERSION_MAJOR 0
#define GOSSIPOD_VERSION_MINOR 3
#define GOSSIPOD_VERSION_PATCH 0

#define GOSSIPOD_VERSION \
  (GOSSIPOD_VERSION_MAJOR * 1000000 + GOSSIPOD_VERSION_MINOR * 1000 + GOSSIPOD_VERSION_PATCH)

// As text: "0.2.3".
#define GOSSIPOD_VERSION_TEXT               \
  GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_MAJOR) \
  "." GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_MINOR) "." GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_PATCH)
#define GOSSIPOD_TEXT_OF_(number)    GOSSIPOD_TEXT_OF_IT_(number)
#define GOSSIPOD_TEXT_OF_IT_(number) #number
