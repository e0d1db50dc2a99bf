// A library without liburing, TLS, RE2 and c-ares: it runs, and refuses what it cannot do.
#include <gossipod/gossipod.h>
#include <gossipod/serf.h>

#include <chrono>
#include <cstdio>
#include <string>

using namespace gossipod;

namespace {

Config config(Body body) {
  return *ConfigBuilder{}
              .with_name("a")
              .with_addr("127.0.0.1")
              .with_port(0)
              .with_io_backend(body)
              .build();
}

template <class T>
bool is_refused(const Result<T>& result, const char* option, Errc code = Errc::unsupported) {
  if (!result && result.error().code == code &&
      result.error().detail.find(option) != std::string::npos)
    return true;
  std::printf("without %s: %s\n", option, result ? "works" : result.error().detail.c_str());
  return false;
}

}  // namespace

int main() {
  Config secure = config(Body::automatic);
  secure.packet_transport = PacketTransport::tls;
  secure.tls_ca_file = secure.tls_cert_file = secure.tls_key_file = "member.pem";
  secure.tls_server_name = "*";
  auto serf = Serf::start(config(Body::automatic), {});
  if (!serf || !is_refused(Gossipod::start(config(Body::io_uring)), "GOSSIPOD_IO_URING") ||
      !is_refused(Gossipod::start(secure), "GOSSIPOD_TLS") ||
      !is_refused(serf->query("load", "", {.tags = {{"role", "db"}}}), "GOSSIPOD_RE2") ||
      !serf->query("load", "", {.nodes = {"a"}}) ||
      !is_refused(serf->join("seed.invalid", std::chrono::seconds{1}), "GOSSIPOD_CARES",
                  Errc::no_seed_answered))
    return 1;
  const auto any = Gossipod::start(config(Body::automatic));
  if (!any) {
    std::printf("%s\n", to_string(any.error()).c_str());
    return 1;
  }
  std::printf("runs on %s\n", std::string{any->stats().body}.c_str());
  return 0;
}
