#include "app/os/script_process.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <asio/posix/stream_descriptor.hpp>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "runtime/posix/replace_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

Error spawn_error(int number) {
  return {Errc::system, "", std::generic_category().message(number)};
}

std::vector<char*> c_strings(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

Result<pid_t> spawn_shell(const std::string& command, std::vector<std::string>& environment,
                          int input, int output) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO);
  // Asio's sockets would be inherited, and a daemon that a script starts would keep our ports.
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc/self/fd", error}, end; entry != end;
       entry.increment(error)) {
    const int descriptor = std::atoi(entry->path().filename().c_str());
    if (descriptor > STDERR_FILENO) posix_spawn_file_actions_addclose(&files, descriptor);
  }

  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  posix_spawnattr_setflags(&attributes,
                           POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

  std::vector<std::string> words{"/bin/sh", "-c", command};
  pid_t pid = 0;
  const int problem = posix_spawn(&pid, "/bin/sh", &files, &attributes, c_strings(words).data(),
                                  c_strings(environment).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  if (problem != 0) return spawn_error(problem);
  return pid;
}

}  // namespace

// Read to its end, also after the shell's: what that left in the background gets no SIGPIPE.
struct ScriptProcess::Output : std::enable_shared_from_this<Output> {
  Output(asio::io_context& io, int descriptor) : pipe{io, descriptor} { pipe.non_blocking(true); }

  void watch() {
    pipe.async_wait(asio::posix::descriptor_base::wait_read,
                    [self = shared_from_this()](std::error_code error) {
                      if (!error && self->take()) self->watch();
                    });
  }

  // As much as a pipe can hold. False: it has ended.
  bool take() {
    std::array<char, output_bytes_max> piece{};
    for (std::size_t taken = 0; taken < (1 << 20);) {
      const ssize_t count = ::read(pipe.native_handle(), piece.data(), piece.size());
      if (count <= 0) return count < 0 && errno == EAGAIN;
      taken += static_cast<std::size_t>(count);
      text.append(piece.data(), static_cast<std::size_t>(count));
      if (text.size() <= output_bytes_max) continue;
      text.erase(0, text.size() - output_bytes_max);
      truncated = true;
    }
    return true;
  }

  asio::posix::stream_descriptor pipe;
  std::string text;
  bool truncated = false;
};

ScriptProcess::~ScriptProcess() { end(SIGKILL); }

Result<void> ScriptProcess::start(asio::io_context& io, const std::string& command,
                                  std::vector<std::string> environment, std::string_view input) {
  for (const std::string& pair : environment) {
    if (pair.find('\0') == std::string::npos) continue;
    // Cut there, the name of one event would pass for another's.
    return Error{Errc::invalid_config, pair.substr(0, pair.find('=')), "has a zero byte"};
  }
  // A file in memory takes all of it, whether the script reads or not.
  const runtime::Fd file{memfd_create("event", MFD_CLOEXEC)};
  std::array<int, 2> ends{};
  if (!file || !runtime::write_whole(file.get(), input) || lseek(file.get(), 0, SEEK_SET) != 0 ||
      pipe2(ends.data(), O_CLOEXEC) != 0) {
    return spawn_error(errno);
  }
  const runtime::Fd theirs{ends[1]};
  output_ = std::make_shared<Output>(io, ends[0]);
  const auto pid = spawn_shell(command, environment, file.get(), theirs.get());
  if (!pid) return pid.error();
  pid_ = *pid;
  output_->watch();
  return {};
}

void ScriptProcess::end(int signal) {
  ending_ = true;
  if (pid_ > 0) kill(-pid_, signal);
}

std::optional<ScriptProcess::Outcome> ScriptProcess::reap() {
  siginfo_t info{};
  waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT);
  if (info.si_pid == 0) return std::nullopt;
  if (ending_) end(SIGKILL);  // while the zombie keeps the group's number ours
  waitpid(std::exchange(pid_, 0), nullptr, 0);

  output_->take();
  Outcome outcome{"", output_->text, output_->truncated};
  if (ending_) {
    outcome.failure = "ended at its time limit; see script_timeout";
  } else if (info.si_status != 0) {
    outcome.failure =
        (info.si_code == CLD_EXITED ? "exit status " : "signal ") + std::to_string(info.si_status);
  }
  return outcome;
}

}  // namespace gossipod::app
