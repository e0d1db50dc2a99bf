// The version, for C and C++. `#if GOSSIPOD_VERSION >= 2003` tests for 0.2.3 or newer. The build
// and the packages read the three numbers below, which are defined only here.
#pragma once

// NOLINTBEGIN(modernize-macro-to-enum)
#define GOSSIPOD_VERSION_MAJOR 0
#define GOSSIPOD_VERSION_MINOR 19
#define GOSSIPOD_VERSION_PATCH 0
// NOLINTEND(modernize-macro-to-enum)

#define GOSSIPOD_VERSION \
  (GOSSIPOD_VERSION_MAJOR * 1000000 + GOSSIPOD_VERSION_MINOR * 1000 + GOSSIPOD_VERSION_PATCH)

// The version as a string, such as "0.2.3".
#define GOSSIPOD_VERSION_TEXT               \
  GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_MAJOR) \
  "." GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_MINOR) "." GOSSIPOD_TEXT_OF_(GOSSIPOD_VERSION_PATCH)
#define GOSSIPOD_TEXT_OF_(number)    GOSSIPOD_TEXT_OF_IT_(number)
#define GOSSIPOD_TEXT_OF_IT_(number) #number
