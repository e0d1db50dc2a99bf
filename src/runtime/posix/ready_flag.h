// ReadyFlag: a descriptor that is readable while a flag is set, for external event loops.
//
// Threads: not thread-safe, but any thread may poll the descriptor.
#pragma once

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

class ReadyFlag {
 public:
  // The flag starts cleared. descriptor() is -1 if descriptors are exhausted.
  [[nodiscard]] static ReadyFlag open();

  [[nodiscard]] int descriptor() const { return end_.get(); }
  void set(bool up);

 private:
  Fd end_;
  Fd other_end_;  // write end of the pipe, without eventfd
  bool up_ = false;
};

}  // namespace gossipod::runtime
