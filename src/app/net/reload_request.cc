#include "app/net/reload_request.h"

#include <poll.h>

#include <cerrno>
#include <csignal>
#include <filesystem>
#include <format>
#include <fstream>
#include <string>
#include <system_error>

#include "app/net/local_socket.h"
#include "app/text/secrets.h"

namespace gossipod::app {
namespace {

// SIGHUP would end most other programs.
bool may_be_agent(pid_t pid) {
  std::ifstream arguments{std::format("/proc/{}/cmdline", pid)};
  for (std::string word; std::getline(arguments, word, '\0');) {
    if (word == "agent") return true;
  }
  return !arguments.is_open();
}

// True until the agent has read its configuration.
bool would_die_of_hangup(pid_t pid) {
  std::ifstream status{std::format("/proc/{}/status", pid)};
  bool has_masks = false;
  for (std::string word; status >> word;) {
    if (word != "SigBlk:" && word != "SigIgn:") continue;
    std::uint64_t mask = 0;
    status >> std::hex >> mask;
    if ((mask & (1U << (SIGHUP - 1))) != 0) return false;
    has_masks = true;
  }
  return has_masks;
}

}  // namespace

Result<void> request_reload(pid_t agent) {
  const auto failure = [] {
    return Error{Errc::system, "", std::generic_category().message(errno)};
  };
  if (!may_be_agent(agent)) return Error{Errc::system, "", "that process is not an agent"};
  if (would_die_of_hangup(agent)) return Error{Errc::busy, "", "the agent is still starting"};
  if (std::error_code unknown;
      !std::filesystem::equivalent("/proc/self/ns/net", std::format("/proc/{}/ns/net", agent),
                                   unknown) &&
      !unknown && kill(agent, 0) == 0) {
    return Error{Errc::system, "",
                 "the agent is in another network namespace; run this command there"};
  }
  const LocalInbox inbox;
  if (inbox.name().empty()) return failure();
  sigval value{};
  value.sival_int = std::stoi(inbox.name().substr(1), nullptr, 16);
  // The kernel drops a SIGHUP while another one is pending, so it is repeated.
  for (const int wait_ms : {3000, 7000, 21000}) {
    if (sigqueue(agent, SIGHUP, value) != 0) return failure();
    for (pollfd polled{inbox.descriptor(), POLLIN, 0}; poll(&polled, 1, wait_ms) > 0;) {
      const auto answer = inbox.receive();
      if (!answer || answer->sender.pid != agent) continue;
      if (answer->text.empty()) return {};
      return Error{Errc::invalid_config, "", answer->text};
    }
  }
  return Error{Errc::timed_out, "", "the agent did not report a result; see its log"};
}

void answer_reload(const signalfd_siginfo& signal, const Result<void>& result) {
  constexpr std::size_t answer_bytes_max = 16000;
  if (signal.ssi_code != SI_QUEUE) return;
  const std::string text =
      result ? "" : without_secrets(to_string(result.error())).substr(0, answer_bytes_max);
  if (const auto socket = connect_local(std::format("@{:05x}", signal.ssi_int), SOCK_DGRAM))
    ::send(socket.get(), text.data(), text.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

}  // namespace gossipod::app
