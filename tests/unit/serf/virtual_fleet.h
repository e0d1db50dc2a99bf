// A cluster of complete Serf nodes in virtual time: "n1" at 10.0.0.1, and so on.
#pragma once

#include <gossipod/serf.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "support/without_fallback.h"

namespace gossipod::serf::test {

using namespace std::chrono_literals;
using Texts = std::vector<std::string>;

class VirtualFleet : public testing::Test {
 protected:
  struct Facts : Observer {
    void on_log_record(const Fact& fact) noexcept override { ++count[fact.id]; }
    std::map<Fact::Id, int> count;
  };

  VirtualFleet() {
    parts.loop = loop;
    parts.observer = facts;
  }
  // For the nodes that are started next.
  void disable_fallback() { parts.link_factory = gossipod::test::link_without_fallback(); }
  static std::string name(int i) { return "n" + std::to_string(i); }
  static std::string address(int i) { return "10.0.0." + std::to_string(i); }

  Result<Serf> try_start(int i, const std::string& called = {}) {
    auto built = config.with_name(called.empty() ? name(i) : called).with_addr(address(i)).build();
    return Serf::start(*built, options, handler, parts);
  }
  // Replaces the node that was at this address, if any.
  Serf& start(int i, const std::string& called = {}) {
    nodes.erase(i);
    return nodes.emplace(i, *try_start(i, called)).first->second;
  }
  void join(int i, int seed = 1, Replay replay = Replay::no) {
    EXPECT_TRUE(n(i).join(address(seed), 5s, replay));
  }
  void start_cluster(int count) {
    for (int i = 1; i <= count; ++i) {
      start(i);
      if (i > 1) join(i);
    }
    pass(10s);
    for (int i = 1; i <= count; ++i) events_of(i);
  }
  Serf& n(int i) { return nodes.at(i); }
  void pass(Duration span) { loop->run_for(span); }

  // The events since the last call, such as "member-join n2" or "user deploy v1".
  Texts events_of(int i) {
    Texts all;
    while (const auto event = n(i).next_event()) all.push_back(text_of(*event));
    return all;
  }
  static std::string text_of(const Event& event) {
    std::string text = to_string(event.kind);
    for (const Member& member : event.members) text += " " + member.name;
    for (const auto& part : {event.name, event.payload}) text += part.empty() ? "" : " " + part;
    return text;
  }
  Member seen(int by, int subject) {
    for (const Member& member : n(by).members()) {
      if (member.name == name(subject)) return member;
    }
    return {};
  }

  std::shared_ptr<VirtualLoop> loop = std::make_shared<VirtualLoop>();
  std::shared_ptr<Facts> facts = std::make_shared<Facts>();
  // Settings for the nodes that are started next.
  ConfigBuilder config;
  Options options;
  std::shared_ptr<Handler> handler;
  Parts parts;
  std::map<int, Serf> nodes;
};

}  // namespace gossipod::serf::test
