// Compile-time checks of the declarations in c.h.

#include <gossipod/c.h>

#define HOLDS(condition)     _Static_assert(condition, #condition)
#define SAME_TYPE(a, b)      __builtin_types_compatible_p(__typeof__(a), __typeof__(b))
#define FUNCTION(name, type) HOLDS(SAME_TYPE(name, type))
#define FIELD(name, field)                                                  \
  HOLDS(offsetof(gossipod_##name, field) == offsetof(struct name, field) && \
        SAME_TYPE(((gossipod_##name*)0)->field, ((struct name*)0)->field))
