// Tests the checker of sim/contract with written histories. Each check must accept one history and
// reject another that differs only in the point that the check is about.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "contract/checker/checks.h"
#include "contract/checker/json_lines.h"
#include "contract/checker/shrink.h"

namespace gossipod::sim::contract {
namespace {

// Single quotes in these lines stand for double quotes.
std::string line(const std::string& type, Seconds time, const std::string& fields) {
  return "{'type':'" + type + "','t':" + std::to_string(time) + "," + fields + "}\n";
}
std::string at(const std::string& process, Seconds time, const std::string& type,
               const std::string& fields = {}) {
  return line(type, time, "'p':'" + process + "'" + (fields.empty() ? "" : "," + fields));
}
// The member's name and address are the first letter of the process's.
std::string starts(const std::string& process, Seconds time, const std::string& settings = {}) {
  const std::string name = "'" + process.substr(0, 1) + "'";
  return at(process, time, "start", "'name':" + name + ",'addr':" + name + settings);
}
std::string sees(const std::string& process, Seconds time, const std::string& name,
                 const std::string& status, const std::string& type = "member") {
  return at(process, time, type, "'name':'" + name + "','status':'" + status + "'");
}
std::string three_members(const std::string& settings = {}) {
  std::string lines;
  for (const std::string process : {"a", "b", "c"}) {
    lines += starts(process, 0, settings);
    for (const std::string other : {"a", "b", "c"}) {
      if (other == process) continue;
      lines += sees(process, 1, other, "alive") + sees(process, 1, other, "alive", "lists");
    }
  }
  return lines;
}
std::string fault(const std::string& fields) { return line("fault", 5, "'id':1," + fields); }
std::string heals(Seconds time) { return line("heal", time, "'id':1"); }
std::string delivers(const std::string& process, Seconds time) {
  return at(process, time, "deliver", "'id':1");
}
std::string misses(const std::string& process, Seconds time) {
  return at(process, time, "missed", "'count':1,'sender':'a'");
}
std::string leaves(Seconds until, const std::string& result = "ok", Seconds timeout = 5) {
  return at("a", 11, "leave",
            "'t2':" + std::to_string(until) + ",'timeout':" + std::to_string(timeout) +
                ",'reason':'why','result':'" + result + "'") +
         at("a", until, "stop");
}
std::string writes(Seconds time, const std::string& stamp, const std::string& digest) {
  return at("a", time, "write", "'stamp':" + stamp + ",'digest':'" + digest + "','bytes':9");
}
std::string reads(const std::string& process, Seconds time, const std::string& stamp = "[1,1]",
                  const std::string& digest = "x", const std::string& type = "state") {
  return at(process, time, type, "'name':'a','stamp':" + stamp + ",'digest':'" + digest + "'");
}
std::string drops_map(const std::string& process, Seconds time) {
  return at(process, time, "state", "'name':'a'");
}

struct Case {
  Check check;
  std::string common;
  std::string good;
  std::string bad;
};

std::vector<Case> delivery_cases() {
  const std::string send = "'id':1,'bytes':9,'kind':";
  const std::string message = at("a", 10, "send", send + "'broadcast'") + delivers("c", 10);
  const std::string sent = three_members() + message;
  const std::string delivered = sent + delivers("b", 10);
  const std::string b_is_cut_off = fault("'to':['b'],'udp':true,'tcp':true");
  const std::string b_has_no_udp = fault("'to':['b'],'udp':true");
  const std::string no_direct_tcp = fault("'from':['a'],'to':['b'],'tcp':true");
  const std::string restarted = sent + at("b", 3, "stop") + starts("b2", 4);
  const std::string heard = sees("c", 11, "a", "left");
  const auto gives_up = [&](const std::string& until) {
    return at("a", 10, "send", send + "'broadcast','wait':2,'result':'busy','t2':" + until);
  };
  return {
      {Check::exactly_once, sent, delivers("b", 14.9), delivers("b", 15.1)},
      {Check::exactly_once, sent + b_has_no_udp, delivers("b", 14.9), delivers("b", 15.1)},
      {Check::short_outage, three_members(",'fallback':false") + message + b_has_no_udp + heals(39),
       delivers("b", 43), delivers("b", 45)},
      {Check::exactly_once, three_members(",'datagrams':false") + message + no_direct_tcp,
       delivers("b", 14.9), delivers("b", 15.1)},
      {Check::short_outage,
       three_members(",'datagrams':false") + message + fault("'to':['b'],'tcp':true") + heals(39),
       delivers("b", 43), delivers("b", 45)},
      {Check::never_twice, delivered, "", delivers("b", 11)},
      {Check::only_sent_messages, delivered, "", at("b", 11, "deliver", "'id':2")},
      {Check::no_silent_loss, sent + b_is_cut_off + heals(50), misses("b", 79), misses("b", 81)},
      {Check::no_silent_loss_after_sender_ends,
       sent + b_is_cut_off + heals(50) + at("a", 11, "stop"), misses("b", 169), misses("b", 171)},
      {Check::nothing_old, delivered + starts("d", 12), "", delivers("d", 13)},
      {Check::leave_delivers, sent + b_is_cut_off + heard, leaves(16, "timed_out"), leaves(12)},
      {Check::leave_delivers,
       sent + b_is_cut_off + heard +
           line("fault", 11.5, "'id':2,'from':['a'],'udp':true,'tcp':true") +
           sees("a", 14, "b", "dead") + sees("a", 14, "c", "dead"),
       leaves(14.5, "timed_out"), leaves(14.5)},
      {Check::leave_is_heard, three_members() + leaves(12), heard, ""},
      {Check::leave_waits_for_timeout, sent + b_is_cut_off, leaves(16, "timed_out"),
       leaves(12, "timed_out")},
      {Check::backpressure, three_members(), gives_up("12"), gives_up("11")},
      {Check::query_deadline,
       three_members(",'serf':true") + at("a", 10, "send", send + "'query','timeout':2"),
       delivers("b", 11), delivers("b", 13)},
      {Check::member_joins, delivered + starts("d", 5) + sees("a", 14, "d", "alive"),
       delivers("d", 15), ""},
      {Check::short_outage, sent + b_is_cut_off + heals(39), delivers("b", 43), delivers("b", 45)},
      {Check::member_restarts, restarted, delivers("b2", 11), ""},
      {Check::restart_causes_no_missed, restarted + delivers("b2", 11), "", misses("b2", 11)},
      {Check::sender_leaves, three_members() + heard, leaves(15, "ok", 10), leaves(17, "ok", 10)},
      {Check::sender_leaves_cut_off, three_members() + fault("'from':['a'],'udp':true,'tcp':true"),
       leaves(16, "timed_out"), leaves(12)},
      {Check::sender_crashes, sent + at("a", 10.1, "stop"), delivers("b", 39), delivers("b", 41)},
      {Check::slow_reader_gets_missed,
       three_members(",'queue_bytes':100") + message + at("b", 5, "stop_reading") +
           at("b", 20, "resume_reading"),
       at("b", 20, "missed", "'count':1"), ""},
      {Check::events_never_dropped,
       three_members(",'polls':true") + sees("b", 10, "c", "dead", "lists"),
       sees("b", 10, "c", "dead"), ""},
  };
}

// Sixty writes, each of which both readers have after `delay`.
std::string writes_under_loss(Seconds delay) {
  std::string lines;
  for (int version = 1; version <= 60; ++version) {
    const std::string stamp = "[1," + std::to_string(version) + "]";
    const Seconds time = 10 + version;
    lines += writes(time, stamp, stamp);
    for (const char* reader : {"b", "c"}) {
      lines += reads(reader, time + delay, stamp, stamp, "holds");
      lines += reads(reader, time + delay, stamp, stamp);
    }
  }
  return lines;
}

std::vector<Case> state_cases() {
  const std::string written =
      three_members(",'state':true") + writes(10, "[1,1]", "x") + reads("c", 10);
  const std::string read = written + reads("b", 10);
  const std::string twice = read + writes(11, "[1,2]", "y") + reads("c", 11, "[1,2]", "y");
  const std::string no_tcp = written + fault("'from':['a'],'to':['b'],'tcp':true");
  const std::string b_lost_a = read + sees("b", 20, "a", "dead");
  const auto restarts = [&](const std::string& settings) {
    return read + at("a", 20, "stop") + starts("a2", 21, settings) + at("a2", 21, "join") +
           sees("a2", 21, "b", "alive") + sees("a2", 21, "c", "alive");
  };
  const std::string new_map = reads("a2", 21, "[2,0]", "") + reads("c", 21, "[2,0]", "");
  const auto syncs = [](const std::string& fields) { return at("b", 11, "sync_state", fields); };
  const std::string complete = syncs("'maps':{'a':[1,1],'c':[1,0]}");
  const auto changes = [](const std::string& before) {
    return at("b", 11, "state", "'name':'a','stamp':[1,2],'digest':'y','before':" + before);
  };
  return {
      {Check::stamp_identifies_content, read, "", writes(11, "[1,1]", "y")},
      {Check::whole_map, written, reads("b", 10), reads("b", 10, "[1,2]", "z")},
      {Check::stamp_never_decreases, twice + reads("b", 11, "[1,2]", "y"), "", reads("b", 12)},
      {Check::maps_only_of_live_members, b_lost_a, drops_map("b", 20), drops_map("b", 21)},
      {Check::linked_reader_has_write, written, reads("b", 30), reads("b", 41)},
      {Check::chained_reader_has_write, no_tcp, reads("b", 10), ""},
      {Check::sync_state_is_complete, read, complete, syncs("'maps':{'c':[1,0]}")},
      {Check::sync_state_succeeds, read, complete, syncs("'result':'connection_failed'")},
      {Check::state_events, twice, changes("[1,1]"), changes("[1,0]")},
      {Check::state_under_loss, three_members(",'state':true,'polls':true") + fault("'loss':0.25"),
       writes_under_loss(0.001), writes_under_loss(0.3)},
      {Check::state_with_small_mtu, written + fault("'mtu':1280"), reads("b", 10.5),
       reads("b", 12)},
      {Check::partition_heals, b_lost_a + drops_map("b", 20) + sees("b", 30, "a", "alive"),
       reads("b", 31), ""},
      {Check::owner_restarts, restarts(",'state':true") + new_map, reads("b", 21.5, "[2,0]", ""),
       reads("b", 25, "[2,0]", "")},
      {Check::generation_goes_back, restarts(",'state':true,'clock':-100") + new_map,
       reads("b", 25, "[2,0]", ""), ""},
      {Check::owner_restarts_without_state, restarts("") + drops_map("c", 22), drops_map("b", 22),
       ""},
      {Check::tcp_is_blocked, no_tcp, reads("b", 39), reads("b", 41)},
  };
}

Result<History> parse(std::string lines) {
  std::ranges::replace(lines, '\'', '"');
  std::istringstream input{lines};
  return read_history(input);
}

History history_of(const std::string& lines) {
  auto history = parse(lines + "{'type':'end','t':300}\n");
  EXPECT_TRUE(history) << history.error().field << ": " << history.error().detail;
  return history ? std::move(*history) : History{};
}

TEST(ContractChecks, EachAcceptsAGoodHistoryAndRejectsABadOne) {
  std::set<Check> tested;
  for (const std::vector<Case>& cases : {delivery_cases(), state_cases()}) {
    for (const Case& one : cases) {
      SCOPED_TRACE(name_of(one.check));
      tested.insert(one.check);
      for (const Violation& violation : check(history_of(one.common + one.good)).violations()) {
        ADD_FAILURE() << name_of(violation.obligation.check) << ": " << violation.text;
      }
      EXPECT_GT(check(history_of(one.common + one.bad))[one.check].violated, 0U);
    }
  }
  EXPECT_EQ(tested.size(), check_names.size());
}

TEST(ContractChecks, ADeadlineAfterTheEndIsPending) {
  History history = history_of(delivery_cases().front().common);
  history.header.end = 12;
  const Report report = check(history);
  EXPECT_EQ(report.total().violated, 0U);
  EXPECT_EQ(report[Check::exactly_once].pending, 1U);
}

TEST(ContractChecks, AnEventShowsADeathBetweenTwoPolls) {
  const std::string synced = "{'type':'history','seed':0,'lag':0.5}\n" +
                             three_members(",'state':true,'polls':true") +
                             at("b", 10, "sync_state", "'maps':{}");
  const auto violations = [&](const std::string& events) {
    return check(history_of(synced + events))[Check::sync_state_is_complete].violated;
  };
  EXPECT_EQ(violations(""), 2U);
  EXPECT_EQ(violations(sees("b", 9.99, "a", "dead") + sees("b", 10.01, "a", "alive")), 1U);
}

TEST(ContractChecks, ShrinkingKeepsOnlyTheRecordsOfTheViolation) {
  std::string lines = delivery_cases().front().common;
  for (int id = 2; id < 100; ++id) {
    const std::string field = "'id':" + std::to_string(id);
    lines += at("a", 10, "send", field + ",'kind':'broadcast','bytes':9");
    lines += at("b", 10, "deliver", field) + at("c", 10, "deliver", field);
  }
  const History history = history_of(lines);
  const Obligation violated = check(history).violations().at(0).obligation;
  const Records shortest = shrink(history, violated);
  EXPECT_EQ(shortest.size(), 5U);  // two starts, that each lists the other, and the call

  const Result<History> printed = parse(to_json_lines(history.header, shortest));
  ASSERT_TRUE(printed);
  EXPECT_EQ(check(*printed).violations().at(0).obligation, violated);
}

TEST(ContractChecks, AMalformedHistoryIsRefused) {
  const std::string end = "{'type':'end','t':9}\n";
  EXPECT_TRUE(parse(starts("a", 0) + end));
  EXPECT_FALSE(parse(starts("a", 0)));
  EXPECT_FALSE(parse(starts("a", 0, ",'typo':1") + end));
  EXPECT_FALSE(parse(starts("a", 0) + starts("a", 1) + end));
  EXPECT_FALSE(parse(starts("a", 0) + delivers("b", 1) + end));
  EXPECT_FALSE(parse(heals(1) + end));
}

}  // namespace
}  // namespace gossipod::sim::contract
