// The handler journal: its format and its file.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "../../serf/folder.h"
#include "app/agent/scripts/script_journal.h"

namespace gossipod::app::agent {
namespace {

using serf::test::read_file;

JournalEntry user_entry(std::string payload, serf::LamportTime ltime) {
  return {.event = std::make_shared<serf::Event>(serf::Event{.kind = serf::Event::Kind::user,
                                                             .name = "deploy",
                                                             .payload = std::move(payload),
                                                             .ltime = ltime}),
          .handlers = {{"sh record"}}};
}

TEST(AgentJournal, WritesTheReleasedFormat) {
  const Endpoint db = *Endpoint::from_ip("10.0.0.2", 7946);
  const serf::Event failed{.kind = serf::Event::Kind::member_failed,
                           .members = {{"db", db, {{"role", "db"}}}}};
  const ServiceChange change{
      "db", {db.ip, 80}, "web", ServiceHealth::passing, ServiceHealth::failing, {}, {"blue"}};
  const std::string bytes =
      encode_journal({{1, user_entry("v1", 7)}, {2, user_entry("v2", 8)}}) +
      encode_entry(3, {std::make_shared<serf::Event>(failed), {}, {{"sh record"}}}) +
      encode_entry(4, {nullptr, change, {{"sh record"}}}) +
      encode_progress(1, "sh record", Progress::started);
  EXPECT_EQ(bytes, read_file(GOSSIPOD_RELEASED "/handlers.1"));
}

TEST(AgentJournal, TruncationLosesOnlyTheLastRecord) {
  const std::string whole = read_file(GOSSIPOD_RELEASED "/handlers.1");
  std::size_t entries = 0;
  for (std::size_t size = 0; size <= whole.size(); ++size) {
    const auto journal = decode_journal(whole.substr(0, size));
    ASSERT_TRUE(journal) << size;
    EXPECT_GE(journal->entries.size(), entries);
    entries = journal->entries.size();
  }
  EXPECT_EQ(entries, 4U);
  EXPECT_FALSE(decode_journal(whole)->truncated);
  for (const char padding : {'\0', '\n'}) {
    const auto padded = decode_journal(whole + std::string(100, padding));
    EXPECT_TRUE(padded->truncated);
    EXPECT_EQ(encode_journal(padded->entries), encode_journal(decode_journal(whole)->entries));
  }
}

struct OpenJournal : testing::Test {
  OpenJournal() {
    settings.snapshot_path = folder / "snap";
    settings.event_handlers = {"user=sh record"};
    journal.open(settings, {});
    journal.set_owned(false);  // so that read() returns its entries
  }

  const serf::test::Folder folder;
  Settings settings;
  Log log;
  ScriptJournal journal{log};
};

TEST_F(OpenJournal, BelongsToTheFirstAgentBeforeItHasAnEntry) {
  journal.set_owned(true);
  ScriptJournal second{log};
  second.open(settings, {});
  second.add(1, user_entry("second", 1));
  journal.add(1, user_entry("first", 1));
  EXPECT_FALSE(second.is_storing());
  journal.set_owned(false);
  EXPECT_EQ(ScriptJournal::read(settings)->entries.at(1).event->payload, "first");
}

TEST_F(OpenJournal, PassesToTheSecondAgentOnceTheFirstHasLeftNoEvents) {
  journal.set_owned(true);
  ScriptJournal second{log};
  second.open(settings, {});
  journal.add(1, user_entry("first", 1));
  journal.set_owned(false);
  second.add(1, user_entry("second", 1));
  EXPECT_EQ(ScriptJournal::read(settings)->entries.at(1).event->payload, "first");
  journal.cancel({"sh record", nullptr, 1});
  second.add(2, user_entry("second", 2));
  second.set_owned(false);
  EXPECT_EQ(ScriptJournal::read(settings)->entries.size(), 2U);
}

TEST_F(OpenJournal, IsCompactedWhileOneHandlerIsBehind) {
  journal.add(1, user_entry("waits", 1));
  for (std::uint64_t number = 2; number < 12; ++number) {
    journal.add(number, user_entry(std::string(300'000, 'x'), number));
    const ScriptJob job{"sh record", nullptr, number};
    ASSERT_TRUE(journal.on_start(job));
    journal.on_finish(job);
  }
  EXPECT_LE(read_file(folder / "snap.handlers").size(), 1U << 20U);
  const auto stored = ScriptJournal::read(settings);
  ASSERT_EQ(stored->entries.size(), 1U);
  EXPECT_EQ(stored->entries.at(1).event->payload, "waits");
}

TEST_F(OpenJournal, AnEventThatANewAgentHasNotTakenOverStillRuns) {
  journal.add(1, user_entry("stored", 1));
  ScriptJournal successor{log};
  successor.open(settings, ScriptJournal::read(settings)->entries);
  journal.add(2, user_entry("too late", 2));
  EXPECT_FALSE(journal.on_start({"sh record", nullptr, 1}));
  EXPECT_TRUE(journal.on_start({"sh record", nullptr, 2}));
}

TEST_F(OpenJournal, ABatchOfServiceChangesStartsAsAWhole) {
  ScriptQueue queue;
  const ServiceChange change{.address = *Endpoint::from_ip("::1", 80), .name = "web"};
  for (const std::uint64_t number : {1U, 2U, 3U}) {
    journal.add(number, {nullptr, change, {{"a"}}});
    ASSERT_TRUE(queue.push({"a", nullptr, number, {}, {change}}));
  }
  const ScriptJob batch = queue.start_next().value();
  ASSERT_TRUE(journal.on_start(batch));
  const auto stored = ScriptJournal::read(settings);
  ASSERT_EQ(stored->entries.size(), 3U);
  for (const auto& [number, entry] : stored->entries)
    EXPECT_EQ(entry.handlers.at(0).progress, Progress::started);
  journal.on_finish(batch);
  EXPECT_TRUE(ScriptJournal::read(settings)->entries.empty());
}

}  // namespace
}  // namespace gossipod::app::agent
