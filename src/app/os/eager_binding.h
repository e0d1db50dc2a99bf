// glibc resolves a library function on its first call, and meanwhile saves the vector registers on
// the stack. If they hold a key, that copy outlives the key. Linking with -z now is not enough,
// because it does not apply to calls from shared libraries such as libstdc++.
#pragma once

namespace gossipod::app {

// Executes this program again with LD_BIND_NOW set, unless it is set already. Child processes do
// not inherit the variable. Call it first in main(). It returns if the program cannot be executed.
void ensure_eager_binding(char** argv);

}  // namespace gossipod::app
