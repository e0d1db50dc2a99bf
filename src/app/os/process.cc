#include "app/os/process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <filesystem>

#include "app/os/output.h"
#include "app/os/signals.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

using runtime::Fd;

constexpr std::size_t pid_digits_max = 10;

// Everything the child needs, prepared by the parent because the child must not allocate.
struct Launch {
  const Process::Options& options;
  std::vector<char*> argv{}, environment{};
  std::vector<char*> pid_values{};  // within `environment`
  std::array<Fd, 3> streams{};
  std::vector<int> open_descriptors{};  // that the child must close one by one
  Fd report{};  // receives the errno of a failed exec; a successful exec closes it
  pid_t parent = getpid();
  void (*inherited_sigchld)(int) = SIG_DFL;
};

bool open_pipe(Fd& reader, Fd& writer) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return false;
  reader = Fd{ends[0]};
  writer = Fd{ends[1]};
  return true;
}

bool duplicate(const Fd& from, Fd& to) {
  to = Fd{fcntl(from.get(), F_DUPFD_CLOEXEC, 0)};
  return static_cast<bool>(to);
}

// Opens the child's stderr, and our end of it unless it is merged into the child's stdout.
bool open_errors(Process::Errors kind, const Fd& output, Fd& ours, Fd& theirs) {
  if (kind == Process::Errors::output) return duplicate(output, theirs);
  if (kind == Process::Errors::pipe) {
    return open_pipe(ours, theirs) && fcntl(ours.get(), F_SETFL, O_NONBLOCK) == 0;
  }
  ours = Fd{memfd_create("gossipod", MFD_CLOEXEC)};
  return ours && duplicate(ours, theirs);
}

std::vector<char*> c_strings(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
  return pointers;
}

// Returns false before Linux 5.9.
bool close_descriptors_from([[maybe_unused]] unsigned first) {
#ifdef SYS_close_range
  return syscall(SYS_close_range, first, ~0U, 0) == 0;
#else
  return false;
#endif
}

// Runs in the child, which may share our memory until exec: system calls only.
[[noreturn]] void exec_child(const Launch& launch) {
  prctl(PR_SET_PDEATHSIG, launch.options.parent_death_signal);
  if (getppid() != launch.parent) _exit(1);
  char* const* const environment = launch.environment.empty() ? environ : launch.environment.data();
  for (char* value : launch.pid_values) std::to_chars(value, value + pid_digits_max, getpid());
  int report = launch.report.get();
  if (launch.options.inherit) {
    std::signal(SIGCHLD, launch.inherited_sigchld);
    if (const auto& mask = launch.options.signal_mask) sigprocmask(SIG_SETMASK, &*mask, nullptr);
    Signals::unblock(Signals::Set::stop);
  } else {
    setpgid(0, 0);
    Signals::reset_all();
    int standard = STDIN_FILENO;
    for (const Fd& stream : launch.streams) dup2(stream.get(), standard++);
    // Neither a daemon that a script starts nor an exec that hangs may keep our ports open.
    report = dup2(report, standard);
    fcntl(report, F_SETFD, FD_CLOEXEC);
    close_descriptors_from(static_cast<unsigned>(report) + 1);
    for (const int descriptor : launch.open_descriptors) {
      if (descriptor > report) close(descriptor);
    }
  }
  execvpe(launch.argv[0], launch.argv.data(), environment);
  const int error = errno;
  [[maybe_unused]] const ssize_t written = write(report, &error, sizeof error);
  _exit(1);
}

// fork() briefly stalls the protocol thread while it copies the page tables, vfork() waits for the
// exec, and posix_spawn() cannot set a parent-death signal.
[[gnu::noinline]] pid_t spawn_child(const Launch& launch) {
  // NOLINTNEXTLINE(bugprone-unsafe-functions)
  const pid_t pid = launch.options.await_exec ? vfork() : fork();
  if (pid == 0) exec_child(launch);
  return pid;
}

}  // namespace

int Process::start(std::vector<std::string> argv, Options options) {
  Launch launch{.options = options, .argv = c_strings(argv)};
  if (auto& environment = options.environment) {
    environment->reserve(environment->size() + options.pid_variables.size());
    for (const std::string& name : options.pid_variables) {
      environment->push_back(name + '=' + std::string(pid_digits_max, '\0'));
      launch.pid_values.push_back(&environment->back()[name.size() + 1]);
    }
    launch.environment = c_strings(*environment);
  }
  if (!options.inherit) {
    auto& [in, out, errors] = launch.streams;
    const bool opened = open_pipe(in, input_) && open_pipe(output_, out) &&
                        open_errors(options.errors, out, errors_, errors);
    if (!opened) return errno;
    fcntl(output_.get(), F_SETFL, O_NONBLOCK);
    if (!close_descriptors_from(~0U)) launch.open_descriptors = open_descriptors();
  }
  if (!open_pipe(report_, launch.report)) return errno;
  // While SIGCHLD is ignored, which a process can inherit, the kernel discards exit statuses.
  // Setting the default action discards a pending SIGCHLD, so it must not be repeated.
  struct sigaction sigchld {};
  sigaction(SIGCHLD, nullptr, &sigchld);
  launch.inherited_sigchld = sigchld.sa_handler;
  if (sigchld.sa_handler == SIG_IGN) std::signal(SIGCHLD, SIG_DFL);
  may_outlive_us_ = !options.await_kill;
  pid_ = spawn_child(launch);
  if (pid_ < 0) return errno;

  launch.report = {};
  const int error = options.await_exec ? exec_error() : 0;
  if (error != 0) static_cast<void>(exited(true));
  return error;
}

int Process::exec_error() {
  const Fd report = std::move(report_);
  int error = 0;
  while (report && read(report.get(), &error, sizeof error) < 0 && errno == EINTR) continue;
  return error;
}

void Process::abandon() {
  kill_all();
  may_outlive_us_ = true;
  report_ = {};
}

void Process::kill_all() const {
  signal(SIGKILL);  // it may not be in its group yet, or have left it
  signal_group(SIGKILL);
}

Process::~Process() {
  if (pid_ < 0) return;
  if (!exited()) kill_all();
  while (waitpid(pid_, nullptr, may_outlive_us_ ? WNOHANG : 0) < 0 && errno == EINTR) continue;
}

void Process::signal(int number) const {
  if (pid_ > 0) kill(pid_, number);
}

void Process::signal_group(int number) const {
  if (pid_ > 0) kill(-pid_, number);
}

std::optional<Process::Exit> Process::exited(bool wait) const {
  siginfo_t info{};
  const int flags = WEXITED | WNOWAIT | (wait ? 0 : WNOHANG);
  while (waitid(P_PID, static_cast<id_t>(pid_), &info, flags) != 0 && errno == EINTR) continue;
  if (info.si_pid == 0) return std::nullopt;
  return Process::Exit{info.si_code != CLD_EXITED, info.si_status};
}

void Process::write_line(std::string_view line) const {
  write_all(input_.get(), std::string{line} + "\n");
}

std::string Process::error_tail() const {
  constexpr off_t bytes_max = 2000;
  const off_t from = std::max<off_t>(0, lseek(errors_.get(), 0, SEEK_END) - bytes_max);
  std::string text(bytes_max, '\0');
  const ssize_t count = pread(errors_.get(), text.data(), text.size(), from);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, count)));
  return text;
}

std::vector<int> open_descriptors() {
  std::vector<int> all;
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc/self/fd", error}, end; entry != end;
       entry.increment(error)) {
    all.push_back(parse_number<int>(entry->path().filename().native()).value_or(0));
  }
  return all;
}

std::size_t share_of_descriptors(std::size_t divisor) {
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  return std::max<rlim_t>(1, limit.rlim_cur / divisor);
}

Fd open_exit_notice(pid_t pid) { return Fd{static_cast<int>(syscall(SYS_pidfd_open, pid, 0))}; }

bool read_available(int pipe, std::string& text) {
  std::array<char, 16384> bytes;
  for (const std::size_t limit = text.size() + (1 << 20); text.size() < limit;) {
    const ssize_t count = read(pipe, bytes.data(), bytes.size());
    if (count <= 0) return count < 0 && errno == EAGAIN;
    text.append(bytes.data(), static_cast<std::size_t>(count));
  }
  return true;
}

void read_or_close(runtime::Fd& pipe, std::string& text) {
  if (pipe && !read_available(pipe.get(), text)) pipe = {};
}

void await_readable(const runtime::Fd& first, const runtime::Fd& second, int timeout_ms) {
  std::array<pollfd, 2> polled{{{first.get(), POLLIN, 0}, {second.get(), POLLIN, 0}}};
  poll(polled.data(), polled.size(), timeout_ms);
}

std::vector<std::string> environment_without(const std::vector<std::string>& prefixes) {
  std::vector<std::string> environment;
  for (char* const* each = environ; *each != nullptr; ++each) {
    const std::string_view entry{*each};
    if (std::ranges::none_of(prefixes, [&](const auto& text) { return entry.starts_with(text); }))
      environment.emplace_back(entry);
  }
  return environment;
}

}  // namespace gossipod::app
