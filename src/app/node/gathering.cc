#include "app/node/gathering.h"

#include <chrono>
#include <cstddef>

#include "app/net/local_socket.h"

namespace gossipod::app {

Gathering::Gathering(Gossipod& node, std::size_t members, const Presenter& presenter,
                     Output& output)
    : thread_{[&node, members, &presenter, &output] {
        const auto there = [members](const Members& all) { return all.size() >= members; };
        constexpr auto long_enough = std::chrono::hours{24};
        auto all = node.wait_until(there, long_enough);
        while (!all && all.error().code == Errc::timed_out) {
          all = node.wait_until(there, long_enough);
        }
        if (!all) return;  // stopped
        if (members > 0) output.write(presenter.gathered(all->size()));
        tell_service_manager("READY=1");
      }} {}

}  // namespace gossipod::app
