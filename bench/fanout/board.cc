#include "board.h"

#include <sys/mman.h>

#include <chrono>
#include <new>
#include <thread>

#include "figures.h"

namespace gossipod::bench {

Board& Board::create() {
  void* const memory =
      mmap(nullptr, sizeof(Board), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) give_up("failed", "cannot allocate shared memory");
  return *new (memory) Board;
}

void Board::publish_address(const std::string& address) {
  address.copy(address_.data(), address_.size() - 1);
  has_address_ = true;
}

std::string Board::await_address() const {
  while (!has_address_) std::this_thread::sleep_for(std::chrono::milliseconds{5});
  return address_.data();
}

}  // namespace gossipod::bench
