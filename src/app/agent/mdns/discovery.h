// Discovery: answers by mDNS, asks now and then, and joins those who are no live members.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/ip/udp.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <list>
#include <set>

#include "app/agent/config/settings.h"
#include "app/agent/joiner.h"
#include "app/agent/log/log.h"
#include "app/agent/mdns/mdns_service.h"

namespace gossipod::app::agent {

class Discovery {
 public:
  // Borrows all four.
  Discovery(asio::io_context& io, Serf& node, Joiner& joiner, Log& log)
      : io_{io}, node_{node}, joiner_{joiner}, log_{log}, ask_timer_{io}, join_timer_{io} {}

  // One of IPv4 and IPv6 is enough.
  Result<void> start(const Settings& settings);
  void stop() { stopped_ = true; }

 private:
  using Udp = asio::ip::udp;
  struct Family {
    Udp::endpoint group;
    Udp::socket responder;
    Udp::socket querier;  // Serf answers to the port that asked
  };
  using Receiver = void (Discovery::*)(Udp::socket&, const Udp::endpoint&, const DnsMessage&);

  std::error_code open(const char* group, unsigned interface);
  void receive(Udp::socket& socket, Receiver receiver);
  void on_query(Udp::socket& socket, const Udp::endpoint& from, const DnsMessage& query);
  void on_response(Udp::socket& socket, const Udp::endpoint& from, const DnsMessage& response);
  void ask(Duration pause);
  void join_found();

  asio::io_context& io_;
  Serf& node_;
  Joiner& joiner_;
  Log& log_;
  MdnsService service_;
  std::list<Family> families_;
  asio::steady_timer ask_timer_;
  asio::steady_timer join_timer_;
  std::chrono::steady_clock::time_point asked_;
  std::set<Endpoint> known_;  // members, and who was found since the last question
  std::size_t room_ = 0;      // for more of the latter
  std::vector<std::string> found_;
  bool stopped_ = false;
};

}  // namespace gossipod::app::agent
