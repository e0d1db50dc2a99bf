// fleet_member_cpp NAME ADDRESS SEED [KEY]: joins a fleet of agents, prints user events and answers
// the query "language". Leaves on SIGTERM or Ctrl-C. The key may also be in GOSSIPOD_KEY.
#include <gossipod/serf.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>

namespace {

volatile std::sig_atomic_t stopping = 0;

void request_stop(int number) { stopping = number; }

// Names and payloads are arbitrary bytes.
void print_line(std::string line) {
  std::ranges::replace_if(
      line, [](unsigned char c) { return c < ' ' || c == 0x7f; }, '?');
  std::puts(line.c_str());
  std::fflush(stdout);
}

void handle(gossipod::Serf& node, const gossipod::serf::Event& event) {
  using Kind = gossipod::serf::Event::Kind;
  if (event.kind == Kind::user) {
    print_line("event " + event.name + " " + event.payload);
  } else if (event.kind == Kind::query && event.name == "language") {
    if (auto sent = node.respond(event.query, "c++"); !sent) report(sent.error());
  }
}

}  // namespace

int main(int count, char** arguments) {
  using namespace std::chrono_literals;
  if (count < 4) {
    std::fputs("usage: fleet_member_cpp NAME ADDRESS SEED [KEY]\n", stderr);
    return 2;
  }
  std::signal(SIGTERM, request_stop);
  std::signal(SIGINT, request_stop);
  const char* key = count > 4 ? arguments[4] : std::getenv("GOSSIPOD_KEY");

  gossipod::ConfigBuilder builder;
  builder.with_name(arguments[1]).with_bind(arguments[2]);
  if (key != nullptr && *key != '\0') builder.with_key(key);
  const auto config = builder.build();
  if (!config) return report(config.error());
  auto node = gossipod::Serf::start(*config, {.tags = {{"language", "c++"}}});
  if (!node) return report(node.error());
  if (auto joined = node->join(arguments[3], 10s); !joined) return report(joined.error());
  print_line("joined");

  while (stopping == 0 && node->is_running()) {
    if (const auto event = node->next_event(200ms)) handle(*node, *event);
  }
  if (auto left = node->leave(15s); !left) return report(left.error());
}
