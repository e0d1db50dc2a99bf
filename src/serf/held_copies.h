// HeldCopies: events and queries of multicast that Serf has forwarded. Their age is stale, so
// multicast should decide whether they are new. But such a member may be the only path from the
// sender. So a copy is held while its sender is asked, and counts as a message without an age if
// there is no answer.
#pragma once

#include <gossipod/limits.h>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "serf/context.h"

namespace gossipod::serf {

class HeldCopies {
 public:
  using Release = std::function<void(Bytes message, const Copy& copy)>;
  HeldCopies(Context& context, Release release) : context_{context}, release_{std::move(release)} {}

  // `message` is without its trailer. Copies of any other kind are ignored.
  void offer(Bytes message, const Copy& copy) {
    if (!copy.is_stale_multicast() || !context_.node.uses_multicast()) return;
    if (held_.size() >= limits::serf_history) return;
    const auto [at, is_new] =
        held_.try_emplace(std::string{as_text(message)}, copy.age.value_or(AgeTrailer{}));
    if (is_new) ask(at, questions);
  }

 private:
  using Held = std::map<std::string, AgeTrailer>;
  static constexpr int questions = 5;
  static constexpr Duration question_gap = std::chrono::milliseconds{100};

  void ask(Held::iterator at, int left) {
    if (!context_.node.ask_for_message(context_.now, as_bytes(at->second.sending.id))) {
      held_.erase(at);
    } else if (left > 0) {
      context_.call_in(question_gap, [this, at, left] { ask(at, left - 1); });
    } else {
      const auto copy = held_.extract(at);
      copy.mapped().sending.by_multicast = false;
      release_(as_bytes(copy.key()), {Path::gossip, copy.mapped()});
    }
  }

  Context& context_;
  Release release_;
  Held held_;
};

}  // namespace gossipod::serf
