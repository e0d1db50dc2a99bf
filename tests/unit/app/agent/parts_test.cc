// The agent's parts that need no process.
#include <gtest/gtest.h>

#include <csignal>
#include <map>

#include "app/agent/config/adjustments.h"
#include "app/agent/config/config_file.h"
#include "app/agent/config/node_setup.h"
#include "app/agent/log/log.h"
#include "app/agent/mdns/mdns_service.h"
#include "app/agent/scripts/event_script.h"
#include "app/agent/scripts/script_queue.h"
#include "app/agent/scripts/scripts.h"
#include "app/net/addresses.h"
#include "app/text/secrets.h"

namespace gossipod::app::agent {
namespace {

using namespace std::literals;
using Kind = serf::Event::Kind;
using Texts = std::vector<std::string>;

Settings merged(const Texts& files) {
  Settings settings;
  for (const std::string& file : files)
    EXPECT_TRUE(merge_config(settings, *parse_json(file, "f"), "f")) << file;
  return settings;
}

TEST(AgentConfig, ASyntaxErrorGivesItsPlaceAndReasonButNoText) {
  const std::map<std::string, std::string> errors{
      {R"({"a": "s3cret)", "line 1, column 13: invalid string: missing closing quote"},
      {"{\"a\": \"s3cret\n}", "line 1, column 14: invalid string: control character U+000A"},
      {R"({"a": "s3cret")", "line 1, column 14: unexpected end of input; expected '}'"},
      {"[\r\n\"\xc3\x9c\", s3cret]", "line 2, column 6: invalid literal"},
      {R"(["s3cret" "s3cret"])", "line 1, column 18: unexpected string literal; expected ']'"},
      {"[\"s3cret\",\n]", "line 2, column 1: unexpected ']'"},
      {R"(["s3cret\d"])", "line 1, column 10: invalid string: forbidden character after backslash"},
      {"[\"s3cret\xf6\"]", "line 1, column 9: invalid string: ill-formed UTF-8 byte"},
      {"[31337e999]", "line 1, column 10: the number is too large"},
      {"{} // s3cret", "line 1, column 4: invalid literal"}};
  for (const auto& [file, error] : errors) {
    const std::string message = parse_json(file, "f").error_or({}).detail;
    EXPECT_TRUE(message.starts_with("Error decoding 'f': " + error)) << message;
    EXPECT_FALSE(message.contains("s3") || message.contains("31337")) << message;
  }
}

TEST(AgentConfig, EachKeyChangesItsOwnSettingOnly) {
  const Settings defaults;
  for (const Setting& setting : all_settings()) {
    std::string value = R"("7s")";
    if (setting.option() != nullptr) {
      const std::string lan = setting.default_text().substr(0, setting.default_text().find(';'));
      if (!lan.empty()) value = '"' + lan + '"';
      if (setting.key == "allowed" || setting.key == "dns_servers")
        value = setting.key == "allowed" ? R"("10.0.0.0/8")" : R"("10.0.0.1")";
      if (setting.key == "accept_transports") value = R"("tcp")";
    }
    if (setting.holds<bool>()) value = defaults.*std::get<0>(setting.member) ? "false" : "true";
    if (setting.holds<std::int64_t>()) value = "3";
    if (setting.holds<Texts>()) value = R"(["x"])";
    if (setting.holds<serf::Tags>()) value = R"({"k": "v"})";
    const Settings read = merged({"{\""s.append(setting.key).append("\":").append(value) + "}"});
    for (const Setting& other : all_settings()) {
      const bool is_same_option = other.option() != nullptr && other.option() == setting.option();
      EXPECT_EQ(other.differs(defaults, read), &other == &setting || is_same_option) << setting.key;
    }
  }
}

TEST(AgentConfig, LaterFilesWinAppendAndMerge) {
  const Settings settings = merged({
      R"({"node_name": "a", "profile": "wan", "protocol": 4, "replay_on_join": true,
          "start_join": ["x"], "tags": {"k": "1", "l": "1"}, "mdns": {"interface": "eth0"}})",
      R"({"NODE_Name": "b", "profile": "", "protocol": 0, "replay_on_join": false, "bind": null,
          "start_join": ["y"], "tags": {"l": "2"}, "retry_interval": "1m30s"})"});
  EXPECT_EQ(settings.node_name, "b");
  EXPECT_EQ(settings.profile, "wan");
  EXPECT_EQ(settings.protocol, 4);
  EXPECT_FALSE(settings.replay_on_join);
  EXPECT_EQ(settings.start_join, (Texts{"x", "y"}));
  EXPECT_EQ(settings.tags, (serf::Tags{{"k", "1"}, {"l", "2"}}));
  EXPECT_EQ(settings.mdns_interface, "eth0");
  EXPECT_EQ(settings.retry_interval, 90s);
}

TEST(AgentConfig, OfTwoEqualKeysTheLastCountsWithAWarning) {
  const Settings settings = merged({"{\"start_join\": [\"x\"],\n\"start_join\": [\"y\"]}"});
  EXPECT_EQ(settings.start_join, Texts{"y"});
  EXPECT_EQ(settings.notes,
            Texts{"Warning: 'start_join' is ignored, since line 2 sets it again ('f', line 1)"});
}

TEST(AgentConfig, LongDurationsReachTheNodeUnchanged) {
  Settings settings = merged({R"({"reconnect_timeout": "72h", "reconnect_interval": "48h",
                                  "tombstone_timeout": "8760h"})"});
  adjust_settings(settings);
  const auto setup = node_setup(settings, {});
  ASSERT_TRUE(setup);
  EXPECT_EQ(setup->config.reconnect_timeout, 72h);
  EXPECT_EQ(setup->config.reconnect_interval, 48h);
  EXPECT_EQ(setup->options.tombstone_timeout, 8760h);
}

TEST(AgentConfig, ANegativeRetryLimitRemovesAnEarlierOne) {
  Settings settings = merged({R"({"retry_max_attempts": 3})", R"({"retry_max_attempts": -1})"});
  adjust_settings(settings);
  EXPECT_EQ(settings.retry_max_attempts, 0);
}

TEST(AgentConfig, AddressesNeedNoPort) {
  EXPECT_EQ(to_string(*resolve("10.0.0.1", 7946)), "10.0.0.1:7946");
  EXPECT_EQ(to_string(*resolve("[::1]:5", 7946)), "[::1]:5");
  EXPECT_EQ(to_string(*resolve(":5", 7946)), "0.0.0.0:5");
  EXPECT_FALSE(resolve("10.0.0.1/24", 7946));
}

TEST(AgentConfig, SecretsAreHiddenAndOtherTextIsKept) {
  for (const auto& [given, shown] : std::map<std::string, std::string>{
           {"'https://u:p@ss@h/a?k=x': no", "'https://<hidden>@h/a?<hidden>': no"},
           {"http://u:p?x@h/", "http://<hidden>"},
           {"PGPASSWORD='a b' psql -p 1", "PGPASSWORD=<hidden> psql -p 1"},
           {"mysqladmin -pa.b ping", "mysqladmin -p<hidden> ping"},
           {"redis-cli -p 1 -a x ping", "redis-cli -p 1 -a <hidden> ping"},
           {"curl -u a:b -H 'X-Api-Key:c' h", "curl -u <hidden> -H 'X-Api-Key: <hidden>' h"},
           {"a --password \t\\\n x y", "a --password \t\\\n <hidden> y"},
           {R"(a --password "b\"c" d)", "a --password <hidden> d"},
           {R"('http://u:"p"@h/?q='a'&k=b': x)", "'http://<hidden>@h/?<hidden>': x"},
           {"PASS=x curl -su a:b h", "PASS=<hidden> curl -su <hidden> h"},
           {"k=1234567890123456789012==.", "k=<hidden>."}}) {
    EXPECT_EQ(without_secrets(given), shown);
    EXPECT_EQ(without_secrets(shown), shown);
  }
  for (const char* text : {"Service 'user-auth:80' is failing", "key=a", "user:x=restart@web",
                           "-http-token-file f", "http://h:1/a", "-token (did you mean -node?)"})
    EXPECT_EQ(without_secrets(text), text);
  EXPECT_EQ(without_secrets(Texts{"a", "--password", "b c", "", "--token='", "d"}),
            (Texts{"a", "--password", "<hidden>", "", "--token=<hidden>", "d"}));
}

TEST(AgentFilters, MatchKindAndName) {
  const auto matches = [](std::string_view filter, Kind kind) {
    return parse_event_filters(filter).at(0).matches({.kind = kind, .name = "deploy"});
  };
  for (int a = 0; a <= static_cast<int>(Kind::query); ++a) {
    const auto kind = static_cast<Kind>(a);
    for (int b = 0; b <= static_cast<int>(Kind::query); ++b) {
      EXPECT_EQ(matches(to_string(kind), static_cast<Kind>(b)), a == b);
    }
    EXPECT_TRUE(matches("", kind) && matches("*", kind));
    EXPECT_EQ(matches("user:deploy", kind), kind == Kind::user);
    EXPECT_EQ(matches("query:deploy", kind), kind == Kind::query);
    EXPECT_FALSE(matches("user:dep", kind));
  }
  for (const char* word : {"User", "member", "member-join:x", ",user"}) {
    EXPECT_FALSE(parse_event_filters(word).at(0).valid()) << word;
  }
}

TEST(AgentFilters, EachOfAHandlerGivesAScript) {
  Texts found;
  for (const auto& [filter, command] : parse_event_scripts(Texts{"a", "=b", "user:x,query=c=d"})) {
    found.insert(found.end(), {filter.event, filter.name, command});
  }
  EXPECT_EQ(found, (Texts{"*", "", "a", "*", "", "b", "user", "x", "c=d", "query", "", "c=d"}));
}

ScriptJob job_of(const char* command, Kind kind, std::uint64_t number) {
  serf::Event event{.kind = kind};
  if (kind < Kind::user) event.members.emplace_back();
  return {command, std::make_shared<serf::Event>(event), number};
}

std::string start_all(ScriptQueue& queue) {
  std::string started;
  while (const auto job = queue.start_next()) started += job->command;
  return started;
}

TEST(AgentScripts, AFullQueueStillTakesMembershipEvents) {
  ScriptQueue queue;
  std::uint64_t number = 0;
  constexpr std::size_t others_max = ScriptQueue::bytes_max / ScriptQueue::event_overhead;
  for (const auto& [kind, count] : {std::pair{Kind::user, others_max},
                                    {Kind::member_leave, ScriptQueue::membership_events_max}}) {
    for (std::size_t i = 0; i < count; ++i) {
      ASSERT_TRUE(queue.push(job_of("a", kind, ++number)));
    }
    EXPECT_FALSE(queue.push(job_of("a", Kind::user, ++number)));
    EXPECT_EQ(queue.has_room_for_membership(), kind == Kind::user);
  }
  EXPECT_TRUE(queue.push(job_of("b", Kind::member_join, ++number)));
  for (std::size_t i = 0; i < others_max + ScriptQueue::membership_events_max; ++i) {
    ASSERT_EQ(start_all(queue), "a");
    queue.finish("a");
  }
  EXPECT_EQ(start_all(queue), "b");  // the dropped event holds nothing back
}

TEST(AgentScripts, BecomingSerialWaitsForAllRunningJobs) {
  ScriptQueue queue;
  std::uint64_t number = 0;
  for (const char* command : {"a", "a", "b"}) {
    EXPECT_TRUE(queue.push(job_of(command, Kind::user, ++number)));
  }
  EXPECT_EQ(start_all(queue), "ab");
  queue.set_serial(true);
  queue.finish("a");
  EXPECT_EQ(start_all(queue), "");
  queue.finish("b");
  EXPECT_EQ(start_all(queue), "a");
}

TEST(AgentScripts, ARetiredCommandKeepsItsOrderAmongEventsOfOneKind) {
  ScriptQueue queue;
  std::uint64_t number = 0;
  for (const char* command : {"a", "b", "a"}) {  // edited, and then changed back
    EXPECT_TRUE(queue.push(job_of(command, Kind::user, ++number)));
  }
  EXPECT_TRUE(queue.push(job_of("q", Kind::query, ++number)));
  queue.set_configured(parse_event_scripts(Texts{"user=a", "query=q"}));
  EXPECT_EQ(start_all(queue), "aq");
  queue.finish("a");
  EXPECT_EQ(start_all(queue), "b");
  queue.finish("b");
  EXPECT_EQ(start_all(queue), "a");
}

TEST(AgentScripts, AQueryThatExpiresInTheQueueIsNotRun) {
  asio::io_context io;
  Log log;
  Texts started;
  Scripts scripts{io,
                  log,
                  {.self = [] { return serf::Member{}; },
                   .respond = [](const auto&, const auto&) {},
                   .started = [&](const auto& event) { started.push_back(event.name); },
                   .ran = [](const auto&, Duration) {},
                   .idle = [] {}}};
  Settings settings;
  settings.event_handlers = {"sleep 0.01"};
  scripts.configure(settings);
  // The second one has spent most of its time in the node's queue.
  scripts.on_event({.kind = Kind::query, .name = "first", .timeout = 1h, .remaining = 1h});
  scripts.on_event({.kind = Kind::query, .name = "expired", .timeout = 1h, .remaining = 1ms});
  scripts.on_event({.kind = Kind::query, .name = "last", .timeout = 1h, .remaining = 1h});
  while (!scripts.idle()) {
    io.restart();
    io.run_for(5ms);
    scripts.reap();
  }
  EXPECT_EQ(started, (Texts{"first", "last"}));
}

TEST(AgentScripts, MembershipEventsAreCoalescedWhileAHandlerIsBehind) {
  asio::io_context io;
  Log log;
  std::size_t runs = 0;
  std::map<std::string, Kind> latest;
  const auto started = [&](const serf::Event& event) {
    ++runs;
    for (const serf::Member& member : event.members) latest[member.name] = event.kind;
  };
  // A tag with a zero byte prevents the start of a process, so that only the first run takes time.
  const auto self = [&] { return serf::Member{.tags = {{"t", runs == 0 ? "" : "\0"s}}}; };
  Scripts scripts{io,
                  log,
                  {.self = self,
                   .respond = [](const auto&, const auto&) {},
                   .started = started,
                   .ran = [](const auto&, Duration) {},
                   .idle = [] {}}};
  Settings settings;
  settings.event_handlers = {"cat"};
  scripts.configure(settings);
  const auto report = [&](Kind kind, const char* name) {
    scripts.on_event({.kind = kind, .members = {{.name = name}}});
  };
  report(Kind::member_join, "a");
  report(Kind::member_join, "b");
  for (std::size_t i = 0; i < 4 * ScriptQueue::membership_events_max; ++i) {
    report(Kind::member_update, "a");
    if (i == 2 * ScriptQueue::membership_events_max) report(Kind::member_failed, "b");
  }
  report(Kind::member_join, "c");
  while (!scripts.idle()) {
    io.restart();
    io.run_for(5ms);
    scripts.reap();
  }
  EXPECT_EQ(latest,
            (std::map<std::string, Kind>{
                {"a", Kind::member_update}, {"b", Kind::member_failed}, {"c", Kind::member_join}}));
  EXPECT_LE(runs, 2 * ScriptQueue::membership_events_max);
}

TEST(AgentScripts, InputLargerThanAPipeBlocksNothing) {
  const auto on_broken_pipe = std::signal(SIGPIPE, SIG_IGN);  // the agent blocks it
  asio::io_context io;
  Log log;
  Texts responses;
  Scripts scripts{io,
                  log,
                  {.self = [] { return serf::Member{}; },
                   .respond = [&](const auto&, const auto& text) { responses.push_back(text); },
                   .started = [](const auto&) {},
                   .ran = [](const auto&, Duration) {},
                   .idle = [] {}}};
  Settings settings;
  settings.event_handlers = {"echo unread", "head -c 3", "cat; echo", "wc -c"};
  settings.serialize_handlers = true;
  scripts.configure(settings);
  scripts.on_event({.kind = Kind::query, .payload = std::string(999'999, 'x')});
  while (!scripts.idle()) {
    io.restart();
    io.run_for(5ms);
    scripts.reap();
  }
  EXPECT_EQ(responses, (Texts{"unread\n", "xxx", std::string(999'999, 'x') + "\n\n", "1000000\n"}));
  std::signal(SIGPIPE, on_broken_pipe);
}

TEST(AgentLog, ReplaysTheLastLinesAndFollowsWhileSubscribed) {
  Log log;
  for (int line = 0; line < 600; ++line) log.info(std::to_string(line));
  Texts heard;
  auto subscription = log.subscribe(
      Log::Level::info, [&](const Log::Line& line) { heard.emplace_back(line.message()); });
  log.debug("too low");
  log.warn("a\nb");
  subscription.reset();
  log.warn("too late");
  ASSERT_EQ(heard.size(), 513U);
  EXPECT_EQ(heard.front(), "88");
  EXPECT_EQ(heard.back(), "a\\x0ab");
}

TEST(AgentMdns, AnswersLeadToTheAgentWithinItsClusterOnly) {
  const MdnsService ours{"prod", std::string(300, 'n'), "host"};
  const MdnsService other{"test", "b", "host"};
  for (const char* ip : {"10.0.0.1", "fd00::1"}) {
    const Endpoint address = *Endpoint::from_ip(ip, 7946);
    const std::string packet = encode_dns(ours.answer(ours.question(), address).value());
    const DnsMessage answer = decode_dns(packet).value();
    EXPECT_EQ(ours.agents_in(answer), std::vector{address});
    EXPECT_TRUE(other.agents_in(answer).empty());
    EXPECT_FALSE(ours.answer(other.question(), address));
    for (std::size_t size = 0; size < packet.size(); ++size)
      EXPECT_FALSE(decode_dns(packet.substr(0, size)));
  }
}

TEST(AgentMdns, ANameThatPointsAtItselfIsRefused) {
  EXPECT_TRUE(decode_dns("\0\0\0\0\0\1\0\0\0\0\0\0\xC0\x0B\0\1\0\1"sv));
  EXPECT_FALSE(decode_dns("\0\0\0\0\0\1\0\0\0\0\0\0\xC0\x0C\0\1\0\1"sv));
}

}  // namespace
}  // namespace gossipod::app::agent
