// A handler throws. The shared library catches that even if it has its own copy of the C++ runtime.
#include <gossipod/gossipod.h>

#include <memory>
#include <semaphore>
#include <stdexcept>

namespace {

struct Thrower final : gossipod::EventHandler {
  void on_join(const gossipod::Member&) override {
    throw std::runtime_error{"thrown by the application"};
  }
  void on_leave(const gossipod::Member&) override { left.release(); }
  std::counting_semaphore<> left{0};
};

}  // namespace

int main() {
  using namespace std::chrono_literals;
  const auto handler = std::make_shared<Thrower>();
  gossipod::Components components;
  components.handler = handler;
  const auto start = [](const char* name, const gossipod::Components& given) {
    return gossipod::Gossipod::start(
        *gossipod::ConfigBuilder{}.with_name(name).with_port(0).build(), given);
  };
  auto anna = start("anna", components);
  auto bert = start("bert", {});
  if (!anna || !bert || !bert->join({to_string(anna->local_endpoint())}, 30s) || !bert->leave(30s))
    return 1;
  return handler->left.try_acquire_for(30s) ? 0 : 1;
}
