// SecondProcess: a forked copy of this process, and a channel of text lines between the two.
// The copy ends when this process does.
#pragma once

#include <cstdio>
#include <string>

namespace gossipod::bench {

class SecondProcess {
 public:
  // Returns in both processes. Must be called before any thread is started.
  SecondProcess();
  SecondProcess(const SecondProcess&) = delete;
  SecondProcess& operator=(const SecondProcess&) = delete;

  [[nodiscard]] bool is_second() const { return is_second_; }
  void send(const std::string& line) const;
  // Waits for a line from the other process. If that has given up, so does this one.
  [[nodiscard]] std::string receive();

 private:
  bool is_second_ = false;
  std::FILE* in_ = nullptr;
  int socket_ = -1;
};

}  // namespace gossipod::bench
