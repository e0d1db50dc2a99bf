#include "app/agent/joiner.h"

#include <algorithm>
#include <format>
#include <utility>

#include "app/agent/view/same_host.h"
#include "app/net/on_io.h"
#include "app/seeds/seed_lists.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::string_view own_seed_suffix = "+self";

bool is_fixed_seed(const std::string& seed) {
  const auto address = parse_host_port(seed);
  return address && (address->host == "localhost" || Endpoint::from_ip(address->host, 0));
}

bool knows_other_host(const Gossipod& node) {
  const Member self = node.local_member();
  return std::ranges::any_of(node.members(), [&](const MemberEntry& member) {
    return member.name() != self.name && !is_on_host_of(self, member.endpoint(), member.metadata());
  });
}

// A connection error begins with the peer's IP address.
bool names_seed(const Error& error, const std::string& seed) {
  if (error.code != Errc::connection_failed && error.code != Errc::busy) return error.field == seed;
  const auto address = parse_host_port(seed);
  return address && Endpoint::from_ip(address->host, 0);
}

std::string seed_failures(const JoinReport& report) {
  std::string text = "no other agent answered";
  for (const JoinReport::Seed& seed : report.seeds) {
    if (!seed.error) continue;
    text += "; " + (names_seed(*seed.error, seed.address) ? "" : seed.address + ": ") +
            to_string(*seed.error);
  }
  return text;
}

}  // namespace

void Joiner::join(const std::vector<std::string>& seeds, serf::Replay replay,
                  SerfAsync::Done<JoinReport> done) {
  std::vector<std::string> split = split_seed_lists(seeds);
  const auto list = std::ranges::find_if(split, &SeedLists::is_list);
  if (list == split.end()) {
    return contact(std::move(split), replay, [done = std::move(done)](Result<JoinReport> report) {
      if (!report) return done(report);
      for (JoinReport::Seed& seed : report->seeds) {
        if (seed.address.ends_with(own_seed_suffix))
          seed.address.resize(seed.address.size() - own_seed_suffix.size());
      }
      done(report);
    });
  }
  const Error refusal{Errc::invalid_address, *list,
                      "file: and exec: seeds are allowed only in start_join and retry_join"};
  asio::post(io_, [this, done = std::move(done), refusal] { log_and_call(done, refusal); });
}

void Joiner::join(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done) {
  std::vector<std::string> split = split_seed_lists(seeds);
  if (std::ranges::none_of(split, &SeedLists::is_list)) {
    return contact_configured(split, std::move(done));
  }
  using Strings = std::vector<std::string>;
  const auto errors = std::make_shared<Strings>();
  const auto on_read = [this, errors, done = std::move(done)](const Result<Strings>& read) {
    if (stopped_) return;
    if (read->empty()) {
      const std::string why =
          errors->empty() ? "the seed lists: they contain no seeds" : app::join(*errors, "; ");
      return log_and_call(done, Error{Errc::no_seed_answered, {}, why});
    }
    for (const std::string& error : *errors) log_.warn("agent: error reading seeds: " + error);
    contact_configured(*read, done);
  };
  SeedFeed::Listener listener{
      [errors](const std::string& why) { errors->push_back(why); },
      [post = on_io<Strings>(io_, on_read)](const Strings& read, bool) { post(read); }};
  feed_.emplace(std::move(split), std::move(listener), nullptr, shell_);
}

void Joiner::contact(std::vector<std::string> seeds, serf::Replay replay,
                     const SerfAsync::Done<JoinReport>& done) {
  log_.info(std::format("agent: joining: [{}] replay: {}", app::join(seeds, " "),
                        replay == serf::Replay::yes));
  for (std::string& seed : seeds) {
    if (!seed.ends_with(own_seed_suffix)) seed += own_seed_suffix;
  }
  const auto on_joined = [this, done](const auto& report) { log_and_call(done, report); };
  SerfAsync::join(node_, seeds, {}, replay, on_io<JoinReport>(io_, on_joined));
}

void Joiner::contact_configured(const std::vector<std::string>& seeds,
                                SerfAsync::Done<JoinReport> done) {
  contact(seeds, configured_replay(), [this, seeds, done = std::move(done)](const auto& report) {
    if (report && reached_peer(*report) && !stopped_) {
      kept_seeds_.insert(kept_seeds_.end(), seeds.begin(), seeds.end());
      (void)node_.node().set_seeds(kept_seeds_);  // the report names the invalid ones
    }
    done(report);
  });
}

void Joiner::log_and_call(const SerfAsync::Done<JoinReport>& done,
                          const Result<JoinReport>& report) {
  if (report) {
    log_.info(std::format("agent: joined: {} nodes", report->contacted()));
  } else {
    log_.warn("agent: error joining: " + to_string(report.error()));
  }
  done(report);
}

serf::Replay Joiner::configured_replay() const {
  return settings_.replay_on_join ? serf::Replay::yes : serf::Replay::no;
}

void Joiner::stop_retrying() {
  stopped_ = true;
  if (feed_) feed_->stop();
}

bool Joiner::reached_peer(const JoinReport& report) {
  return std::ranges::any_of(report.seeds, [](const JoinReport::Seed& seed) {
    return !seed.error && !seed.address.ends_with(own_seed_suffix);
  });
}

void Joiner::retry(Retries retries) {
  retries_ = std::move(retries);
  retries_.first ? on_attempt(*retries_.first) : attempt();
}

void Joiner::schedule_attempt() {
  call_after(timer_, settings_.retry_interval, [this] { attempt(); });
}

void Joiner::attempt() {
  if (stopped_) return;
  log_.info(std::format("agent: Joining cluster...(replay: {})", settings_.replay_on_join));
  join(retries_.seeds, [this](const Result<JoinReport>& report) { on_attempt(report); });
}

void Joiner::on_attempt(const Result<JoinReport>& report) {
  if (stopped_) return;
  if (report) self_answered_ = true;
  if (report && (reached_peer(*report) || report->contacted() == report->seeds.size())) {
    log_.info(
        std::format("agent: Join completed. Synced with {} initial agents", report->contacted()));
    retries_.on_settled();
    if (reached_peer(*report)) return;
    // A host name or a list may gain other members later.
    if (!knows_other_host(node_.node()) && !std::ranges::all_of(retries_.seeds, is_fixed_seed))
      schedule_attempt();
    return;
  }
  if (!report && report.error().code == Errc::invalid_config) {  // no retry can succeed
    log_.error("agent: cannot join, exiting: " + to_string(report.error()));
    return retries_.on_give_up(report.error());
  }
  if (!self_answered_ && ++attempts_ == settings_.retry_max_attempts) {
    log_.error("agent: maximum retry join attempts made, exiting");
    return retries_.on_give_up(report.error());
  }
  log_.warn(std::format("agent: Join failed: {}, retrying in {}",
                        report ? seed_failures(*report) : to_string(report.error()),
                        to_text(settings_.retry_interval)));
  schedule_attempt();
}

}  // namespace gossipod::app::agent
