// GOSSIPOD_EXPORT: what carries it is the library's face; everything else stays hidden.
// GOSSIPOD_BORROWS: what such a function returns lives as long as the object it was asked of;
// compilers that can (Clang) warn of keeping it longer.
#pragma once

#ifdef GOSSIPOD_STATIC
#define GOSSIPOD_EXPORT
#else
#define GOSSIPOD_EXPORT __attribute__((visibility("default")))
#endif

#ifdef __clang__
#define GOSSIPOD_BORROWS [[clang::lifetimebound]]
#else
#define GOSSIPOD_BORROWS
#endif
