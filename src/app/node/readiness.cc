#include "app/node/readiness.h"

#include <chrono>
#include <cstddef>

#include "app/net/local_socket.h"

namespace gossipod::app {

Readiness::Readiness(Gossipod& node, std::size_t members, const Presenter& presenter,
                     Output& output)
    : thread_{[&node, members, &presenter, &output] {
        const auto enough = [members](const Members& all) { return all.size() >= members; };
        constexpr auto timeout = std::chrono::hours{24};
        auto all = node.wait_until(enough, timeout);
        while (!all && all.error().code == Errc::timed_out) {
          all = node.wait_until(enough, timeout);
        }
        if (!all) return;  // the node was stopped
        if (members > 0) output.write(presenter.gathered(all->size()));
        notify_service_manager("READY=1");
      }} {}

}  // namespace gossipod::app
