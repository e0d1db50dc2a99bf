// cache NAME ADDRESS [SEED]: reads "put KEY VALUE", "get KEY" and "size" until its input ends.
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <sstream>
#include <thread>

#include "cache.h"

namespace {

void print(const std::string& line) { std::cout << line + "\n" << std::flush; }

gossipod::Result<void> run(Cache& cache, const std::string& line) {
  std::istringstream words{line};
  std::string command;
  std::string key;
  std::string value;
  std::getline(words >> command >> key >> std::ws, value);
  if (command == "put") return cache.put(key, value);
  if (command == "get") return cache.get(key);
  print(command == "size" ? "size " + std::to_string(cache.size()) : "use put, get or size");
  return {};
}

}  // namespace

int main(int count, char** arguments) {
  if (count < 3) {
    std::cerr << "usage: cache NAME ADDRESS [SEED]\n";
    return 2;
  }
  const auto cache = std::make_shared<Cache>([](const std::string& key, const auto& value) {
    print(key + (value ? " = " + *value : " is not cached"));
  });
  gossipod::Components components;
  components.handler = cache;
  gossipod::ConfigBuilder builder;
  builder.with_name(arguments[1]).with_bind(arguments[2]);
  const char* key = std::getenv("GOSSIPOD_KEY");  // from `gossipod keygen`
  if (key != nullptr && *key != '\0') builder.with_key(key);
  const auto config = builder.build();
  if (!config) return report(config.error());
  auto node = gossipod::Gossipod::start(*config, components);
  if (!node) return report(node.error());
  if (count > 3) {
    const auto joined = node->join(arguments[3], std::chrono::seconds{10});
    if (!joined) return report(joined.error());
  }

  const std::jthread timer{[&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      cache->retry();
      std::this_thread::sleep_for(std::chrono::seconds{1});
    }
  }};

  print("listening on " + to_string(node->local_endpoint()));
  for (std::string line; std::getline(std::cin, line);) {
    if (const auto done = run(*cache, line); !done) report(done.error());
  }
  const auto left = cache->leave();
  return left ? 0 : report(left.error());
}
