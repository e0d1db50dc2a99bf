// NodeConsole: what can be typed while a node runs, one command a line; prints the answer.
//
// Threads: one, the main one, but join() and leave() may come from any; a command may wait for the
// protocol. A join that takes long goes on beside the next commands. Bounded: each wait has an end.
#pragma once

#include <gossipod/gossipod.h>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/node/presenter.h"
#include "app/os/background_jobs.h"
#include "app/os/output.h"

namespace gossipod::app {

class NodeConsole {
 public:
  // Borrows all arguments. Without `jobs` a join blocks later commands, which is required if the
  // caller runs the node's event loop.
  NodeConsole(Gossipod& node, const Presenter& presenter, Output& output,
              BackgroundJobs* jobs = nullptr)
      : node_{node}, presenter_{presenter}, output_{output}, jobs_{jobs} {}

  // False: it was `quit`, and the others have been told.
  bool obey(std::string_view line);

  void print_ready();
  // For `on_misconfigured`, which may be empty, see join_from_feed.
  void join(std::vector<std::string> seeds, std::function<void()> on_misconfigured = {});
  void leave();
  void fail(std::string_view command, std::string_view why);

 private:
  // Who is meant by the first word, or by all of the text; and what follows.
  struct Addressed {
    std::string member;
    std::string_view rest;
  };
  [[nodiscard]] Addressed first_word(std::string_view arguments) const;
  [[nodiscard]] std::string whole(std::string_view arguments) const;
  [[nodiscard]] bool means_quotes(const std::string& quoted, std::string_view literal) const;
  void send(std::string_view arguments, bool reliable);
  void send_size(std::string_view arguments);
  void broadcast(std::string_view data);
  void set_metadata(std::string_view metadata);
  void ping(std::string_view member);
  void remove(std::string_view member);
  void change_key(std::string_view command, std::string_view text);
  void print_keys();
  void print_members();
  void change_state(std::string_view command, std::string_view arguments);
  void print_state(std::string_view arguments);

  Gossipod& node_;
  const Presenter& presenter_;
  Output& output_;
  BackgroundJobs* jobs_;
};

}  // namespace gossipod::app
