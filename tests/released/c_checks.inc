// What the C test programs share.

#include <gossipod/c.h>

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHECK(condition) check(condition, #condition, __LINE__)
#define OK(call)         check((call) == GOSSIPOD_OK, #call, __LINE__)
#define TIMEOUT          GOSSIPOD_SECONDS(60)

static gossipod_error error;

static inline void check(int holds, const char* what, int line) {
  if (holds) return;
  fprintf(stderr, "%s:%d: failed: %s (last error: %s: %s)\n", __BASE_FILE__, line, what,
          error.field, error.detail);
  exit(1);
}

static inline int same(const char* a, const char* b) { return strcmp(a, b) == 0; }

static inline int has_text(gossipod_bytes bytes, const char* text) {
  return bytes.size == strlen(text) && memcmp(bytes.data, text, bytes.size) == 0;
}

static inline void wait_readable(int descriptor) {
  struct pollfd polled = {descriptor, POLLIN, 0};
  CHECK(poll(&polled, 1, 60000) == 1);
}

// `names` are those of 0, 1, 2 and so on.
static inline void check_names(const char* (*name_of)(int32_t), const char* names) {
  char name[32];
  int used = 0;
  for (int32_t number = 0; sscanf(names, "%31s%n", name, &used) == 1; ++number, names += used) {
    check(same(name_of(number), name), name, __LINE__);
  }
}
