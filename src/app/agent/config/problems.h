// Problems: collects the errors of a configuration, so that one attempt reports all of them.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <vector>

namespace gossipod::app::agent {

class Problems {
 public:
  // Accepts the error() of other Problems too. Repeated errors are dropped.
  void add(const Error& error);
  // Adds the error, if there is one, and returns whether there is a value.
  template <class T>
  bool check(const Result<T>& result) {
    if (!result) add(result.error());
    return result.has_value();
  }

  [[nodiscard]] bool empty() const { return lines_.empty(); }
  // Further errors would be dropped, so a reader can stop.
  [[nodiscard]] bool full() const;
  // One error that stands for all. Print it with problem_lines().
  [[nodiscard]] Error error() const;
  [[nodiscard]] Result<void> result() const { return empty() ? Result<void>{} : error(); }

 private:
  std::vector<std::string> lines_;
};

// One line for each problem in any error, escaped and without secrets.
[[nodiscard]] std::vector<std::string> problem_lines(const Error& error);

}  // namespace gossipod::app::agent
