#include "app/os/eager_binding.h"

#include <sys/auxv.h>
#include <unistd.h>

#include <cstdlib>
#include <string_view>

namespace gossipod::app {

void ensure_eager_binding(char** argv) {
  constexpr auto variable = "LD_BIND_NOW", marker = "gossipod";
  const char* const given = std::getenv(variable);
  const std::string_view value = given == nullptr ? "" : given;
  if (!value.empty() && value != marker) return;
  // The loader may remove the variable from a privileged process, which would then loop. Without
  // AT_BASE, the program is static or was passed to the loader, whose options would be lost.
  const bool restartable = getauxval(AT_SECURE) == 0 && getauxval(AT_BASE) != 0;
  if (value.empty() && restartable && setenv(variable, marker, 1) == 0) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the entry is an address
    execv(reinterpret_cast<const char*>(getauxval(AT_EXECFN)), argv);
  }
  unsetenv(variable);
}

}  // namespace gossipod::app
