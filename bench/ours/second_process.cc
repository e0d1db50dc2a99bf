#include "second_process.h"

#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <thread>

#include "figures.h"

namespace gossipod::bench {

SecondProcess::SecondProcess() {
  std::array<int, 2> channel{};
  std::array<int, 2> lifeline{};  // nothing is written: it closes when the first process ends
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, channel.data()) != 0 || pipe(lifeline.data()) != 0) {
    give_up("failed", "cannot create a channel to the second process");
  }
  const pid_t child = fork();
  if (child < 0) give_up("failed", "cannot start the second process");
  is_second_ = child == 0;
  socket_ = channel[is_second_ ? 1 : 0];
  close(channel[is_second_ ? 0 : 1]);
  close(lifeline[is_second_ ? 1 : 0]);
  in_ = fdopen(socket_, "r");
  if (in_ == nullptr) give_up("failed", "cannot read from the other process");
  if (!is_second_) return;
  dup2(socket_, STDOUT_FILENO);  // give_up() then reports to the first process
  std::thread{[descriptor = lifeline[0]] {
    char byte = 0;
    while (read(descriptor, &byte, 1) < 0 && errno == EINTR) {
    }
    std::_Exit(0);
  }}.detach();
}

void SecondProcess::send(const std::string& line) const {
  const std::string text = line + '\n';
  for (std::size_t sent = 0; sent < text.size();) {
    const ssize_t more = ::send(socket_, text.data() + sent, text.size() - sent, MSG_NOSIGNAL);
    if (more < 0 && errno != EINTR) return;  // the next receive() reports it
    if (more > 0) sent += static_cast<std::size_t>(more);
  }
}

std::string SecondProcess::receive() {
  std::string line;
  for (int letter = std::fgetc(in_); letter != '\n'; letter = std::fgetc(in_)) {
    if (letter == EOF) give_up("failed", "the other process has ended");
    line += static_cast<char>(letter);
  }
  if (!line.starts_with('{')) return line;
  std::puts(line.c_str());
  std::fflush(stdout);
  std::_Exit(0);
}

}  // namespace gossipod::bench
