// MdnsDiscovery: answers and periodically sends mDNS queries, and joins the non-members it finds.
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

class MdnsDiscovery {
 public:
  // Borrows its arguments.
  MdnsDiscovery(asio::io_context& io, Serf& node, Joiner& joiner, Log& log)
      : io_{io}, node_{node}, joiner_{joiner}, log_{log}, query_timer_{io}, join_timer_{io} {}

  [[nodiscard]] static Result<void> check(const Settings& settings);
  // Succeeds if at least one of IPv4 and IPv6 is available.
  Result<void> start(const Settings& settings);
  void stop() { stopped_ = true; }

 private:
  using Udp = asio::ip::udp;
  struct Family {
    Udp::endpoint group;
    Udp::socket responder;
    Udp::socket querier;  // Serf replies to the query's source port
  };
  using Receiver = void (MdnsDiscovery::*)(Udp::socket&, const Udp::endpoint&, const DnsMessage&);

  std::error_code open(const char* group, unsigned interface);
  void receive(Udp::socket& socket, Receiver receiver);
  void on_query(Udp::socket& socket, const Udp::endpoint& from, const DnsMessage& query);
  void on_response(Udp::socket& socket, const Udp::endpoint& from, const DnsMessage& response);
  void send_query(Duration interval);
  void join_found();

  asio::io_context& io_;
  Serf& node_;
  Joiner& joiner_;
  Log& log_;
  MdnsService service_;
  std::list<Family> families_;
  asio::steady_timer query_timer_;
  asio::steady_timer join_timer_;
  std::chrono::steady_clock::time_point queried_at_;
  std::set<Endpoint> known_;  // members, and agents found since the last query
  std::size_t quota_ = 0;     // how many more agents this query may add
  std::vector<std::string> found_;
  bool stopped_ = false;
};

}  // namespace gossipod::app::agent
