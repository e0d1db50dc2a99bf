// What the agent does while the protocol thread or the service discovery thread hangs.
#include <gtest/gtest.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <future>
#include <thread>

#include "app/agent/catalog/service_discovery.h"
#include "app/agent/diagnostics/reach_tester.h"
#include "app/net/socket_address.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::agent {
namespace {

using namespace std::chrono_literals;

struct Blocker : Observer {
  void on_log_record(const Fact&) noexcept override {
    while (on) std::this_thread::sleep_for(10ms);
  }
  std::atomic<bool> on = false;
};

// Read requests never call the backend.
struct NoAgent : rpc::Backend {
  using Names = std::vector<std::string>;
  void join(Names, serf::Replay, SerfAsync::Done<JoinReport>) override { FAIL(); }
  void change_tags(serf::Tags, Names, SerfAsync::Done<void>) override { FAIL(); }
  void leave(SerfAsync::Done<void>) override { FAIL(); }
  void shut_down() override { FAIL(); }
  void maintain(const rpc::MaintenanceChange&, SerfAsync::Done<void>) override { FAIL(); }
  [[nodiscard]] std::string local_services() const override { return {}; }
  void services(const std::string&, bool, const SerfAsync::Done<std::string>&) override { FAIL(); }
  void explain(const std::string&, const SerfAsync::Done<std::string>&) override { FAIL(); }
  void reach(const Names&, const SerfAsync::Done<std::string>&) override { FAIL(); }
  void on_streamed(const serf::Event&) override { FAIL(); }
  [[nodiscard]] std::map<std::string, std::string> event_handlers() const override { return {}; }
};

std::string status_of(const std::string& address, const std::string& path) {
  const SocketAddress to = SocketAddress::resolve(address)->front();
  const runtime::Fd socket{::socket(AF_INET, SOCK_STREAM, 0)};
  const std::string request = "GET " + path + " HTTP/1.0\r\n\r\n";
  std::array<char, 12> line{};
  EXPECT_EQ(::connect(socket.get(), to.get(), to.size), 0);
  EXPECT_GT(::send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL), 0);
  EXPECT_EQ(::recv(socket.get(), line.data(), line.size(), MSG_WAITALL), 12);
  return {&line[9], 3};
}

bool becomes(const std::string& address, const std::string& status) {
  for (int tries = 0; tries < 600; ++tries) {
    if (status_of(address, "/livez") == status) return true;
    std::this_thread::sleep_for(100ms);
  }
  return false;
}

TEST(DiscoveryThread, RespondsWhileTheProtocolHangs) {
  asio::io_context io;
  Log log;
  NoAgent backend;
  Settings settings;
  settings.http_addr = {"0"};
  const auto blocker = std::make_shared<Blocker>();
  Parts parts;
  parts.observer = blocker;
  ServiceDiscovery discovery{io, log, settings, parts};
  const Config config =
      *ConfigBuilder{}.with_name("a").with_addr("127.0.0.1").with_port(0).with_state(true).build();
  Serf node = *Serf::start(config, {}, nullptr, parts);
  const std::string address = discovery.start(node, config, backend, {})->front().second;
  EXPECT_EQ(status_of(address, "/livez"), "200");

  blocker->on = true;
  SerfAsync::set_tags(node, {{"a", "b"}}, {}, [](const auto&) {});  // emits a log record
  EXPECT_TRUE(becomes(address, "503"));
  for (const char* path : {"/metrics", "/v1/members", "/v1/self", "/sd/prometheus", "/ui/",
                           "/v1/state", "/v1/state/a"})
    EXPECT_EQ(status_of(address, path), "200") << path;
  blocker->on = false;
  EXPECT_TRUE(becomes(address, "200"));
  node.stop();
  discovery.stop();
}

TEST(DiscoveryThread, ABacklogOfEventsDoesNotDisplaceAReachQuery) {
  asio::io_context io;
  Log log;
  NoAgent backend;
  Settings settings;
  settings.http_addr = {"0"};
  Parts parts;
  parts.observer = std::make_shared<Blocker>();  // stays off
  ServiceDiscovery discovery{io, log, settings, parts};
  const Config config = *ConfigBuilder{}.with_name("a").with_addr("127.0.0.1").with_port(0).build();
  Serf node = *Serf::start(config, {}, nullptr, parts);
  ASSERT_TRUE(discovery.start(node, config, backend, {}));
  auto asked = node.query(reach_query, "", {.nodes = {"a"}, .timeout = 60s});
  std::optional<serf::Event> query = node.next_event(60s);
  while (query && query->kind != serf::Event::Kind::query) query = node.next_event(60s);
  ASSERT_TRUE(asked && query);

  std::promise<void> resume;
  parts.executor([resumed = resume.get_future().share()] { resumed.wait(); });
  for (int i = 0; i < 5000; ++i) discovery.take({.kind = serf::Event::Kind::user});
  // If this one ran, the tester would ignore the next one.
  discovery.take({.kind = query->kind, .name = query->name, .nodes = {"a"}, .remaining = -1s});
  EXPECT_TRUE(discovery.take(*query));
  resume.set_value();
  EXPECT_TRUE(asked->next());
  node.stop();
  discovery.stop();
}

}  // namespace
}  // namespace gossipod::app::agent
