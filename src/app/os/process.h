// Process: starts, signals and reaps one child process. Only the destructor reaps, and only this
// pid, so a signal cannot reach a reused pid and children of different threads do not interfere.
//
// Threads: signal() and pid() may be called from any thread. The thread that calls start() must
// outlive the child, because its exit triggers `parent_death_signal`.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class Process {
 public:
  enum class Errors : std::uint8_t {
    file,    // stderr needs no reader; see error_tail()
    pipe,    // see errors()
    output,  // merged into output()
  };
  struct Options {
    // True: the program inherits our descriptors, process group and signal settings, as if it had
    // been started in our place. False: it gets its own process group, default signal settings,
    // and only three streams, of which stdin and stdout are pipes.
    bool inherit = false;
    std::optional<sigset_t> signal_mask{};  // with `inherit`: our mask before Signals::block()
    Errors errors = Errors::file;
    std::optional<std::vector<std::string>> environment{};  // nullopt: ours
    int parent_death_signal = SIGKILL;
    bool await_kill = true;  // false: the destructor does not wait for a child that it has killed
    // Names of variables that are added to `environment`, with the child's pid as their value.
    std::vector<std::string> pid_variables{};
    // False: start() returns before the program is loaded, which can hang on a dead mount. See
    // exec_error().
    bool await_exec = true;
  };
  struct Exit {
    static constexpr int signal_base = 128;
    bool signalled = false;
    int number = 0;  // the exit status or the signal
    [[nodiscard]] int code() const { return signalled ? signal_base + number : number; }
  };

  Process() = default;
  ~Process();  // kills the process group if the child is still running
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  // Call once, before any other method. Searches PATH. Returns 0 or an errno value.
  [[nodiscard]] int start(std::vector<std::string> argv, Options options);
  [[nodiscard]] pid_t pid() const { return pid_; }
  void signal(int number) const;
  void signal_group(int number) const;
  // Sends SIGKILL to the child and its group. The destructor then does not wait for the child.
  void abandon();
  // The errno value of a failed exec, or 0. Call it once; it blocks until the exec or the exit.
  [[nodiscard]] int exec_error();
  // Returns nullopt while the child is running, unless `wait` is set.
  [[nodiscard]] std::optional<Exit> exited(bool wait = false) const;

  void write_line(std::string_view line) const;
  [[nodiscard]] runtime::Fd& input() { return input_; }    // its stdin; close it to end the input
  [[nodiscard]] runtime::Fd& errors() { return errors_; }  // its stderr
  [[nodiscard]] runtime::Fd& output() { return output_; }  // its stdout; see read_available()
  [[nodiscard]] std::string error_tail() const;            // the end of its stderr

 private:
  void kill_all() const;

  pid_t pid_ = -1;
  bool may_outlive_us_ = false;
  runtime::Fd input_, output_, errors_, report_;
};

[[nodiscard]] std::vector<int> open_descriptors();  // includes the one used to list them
// That fraction of the open-file limit, but at least 1.
[[nodiscard]] std::size_t share_of_descriptors(std::size_t divisor);
// Becomes readable when the process exits. Empty before Linux 5.3.
[[nodiscard]] runtime::Fd open_exit_notice(pid_t pid);

// How long to wait for the end of a child's output after it has exited. A filter such as tee(1) may
// still be writing, but a daemon may keep the pipe open for good.
inline constexpr std::chrono::seconds late_output_wait{1};

// Appends up to 1 MiB from a non-blocking pipe to `text`. Returns false at end of file.
bool read_available(int pipe, std::string& text);
// The same, but closes the pipe at end of file. It may be closed already.
void read_or_close(runtime::Fd& pipe, std::string& text);
// Blocks until one of the pipes is readable. A negative timeout is no limit.
void await_readable(const runtime::Fd& first, const runtime::Fd& second, int timeout_ms);

// Our environment, without the entries (NAME=VALUE) that start with one of the prefixes.
[[nodiscard]] std::vector<std::string> environment_without(
    const std::vector<std::string>& prefixes);

}  // namespace gossipod::app
