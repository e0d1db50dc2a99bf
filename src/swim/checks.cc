#include "swim/checks.h"

#include <algorithm>
#include <utility>

#include "swim/ring.h"

namespace gossipod::swim {

// --- Beginning

void Checks::begin(TimePoint now, MemberIndex member, Why why, TimePoint since) {
  const Row& row = table_[member];
  if (context_.leaving || member == context_.self || !row.identity || is_gone(row.state)) return;
  const auto known = std::ranges::find_if(
      checks_, [&](const Check& one) { return one.who->name() == row.identity->name(); });
  if (known != checks_.end()) {
    const bool sudden = why >= Why::refused && !is_sudden(*known);
    known->why = std::max(known->why, why);
    known->since = std::min(known->since, since);
    if (sudden) begin_stage(now, *known, Stage::asking);
    return;
  }
  if (checks_.size() == most) {
    const auto least = std::ranges::find(checks_, Why::suspected, &Check::why);
    if (why == Why::suspected || least == checks_.end()) return;
    checks_.erase(least);
  }
  context_.reporter.count(Counter::checks);
  Check& check = checks_.emplace_back();
  check.who = row.identity;
  check.incarnation = row.incarnation;
  check.why = why;
  check.since = since;
  check.began = now;
  begin_stage(now, check, Stage::asking);
}

void Checks::verify(TimePoint now, MemberIndex member, bool surely) {
  if (!context_.config.verification) return;
  if (!surely) {
    const auto ours = static_cast<std::uint32_t>(comparison_.comparing(now));
    if (ours > verifiers && context_.rng.below(ours) >= verifiers) return;
  }
  if (verifications_.size() == verified_most) return;
  const Row& row = table_[member];
  verifications_.push_back({now + before_verifying, row.identity, row.incarnation});
}

void Checks::verify_what_is_due(TimePoint now) {
  const auto later =
      std::ranges::find_if(verifications_, [&](const Verification& one) { return one.at > now; });
  const std::vector<Verification> due(verifications_.begin(), later);
  verifications_.erase(verifications_.begin(), later);
  for (const Verification& one : due) {
    const auto member = table_.find(one.who->name());
    if (!member || table_[*member].state != MemberState::suspect) continue;
    if (table_[*member].incarnation != one.incarnation) continue;
    begin(now, *member, Why::suspected, one.at - before_verifying);
  }
}

bool Checks::runs(std::string_view name) const {
  return std::ranges::any_of(checks_, [&](const Check& one) { return one.who->name() == name; });
}

void Checks::begin_stage(TimePoint now, Check& check, Stage stage) {
  check.stage = stage;
  check.stage_at = now;
  check.times_again = 0;
  const Duration usual = context_.config.ack_timeout * 6 / 5;  // memberlist's nack comes before
  check.verdict_at = now + 4 * context_.lateness +
                     (is_sudden(check) ? std::max<Duration>(usual, quick_verdict) : usual);
  plan_next(now, check);
  begin_round(now, check);
}

void Checks::plan_next(TimePoint now, Check& check) const {
  constexpr std::array<Duration, 3> quickly{std::chrono::milliseconds{50},
                                            std::chrono::milliseconds{150},
                                            std::chrono::milliseconds{350}};
  const Duration third = (check.verdict_at - check.stage_at) / 3;
  do {  // what we were too late for is left out
    const std::uint8_t times = check.times_again++;
    if (is_sudden(check)) {
      const Duration lateness = 4 * context_.lateness;
      check.again_at = times < quickly.size() ? check.stage_at + quickly[times] + lateness : never;
    } else {
      check.again_at = times < 2 ? check.stage_at + (times + 1) * third : never;
    }
  } while (check.again_at <= now);
}

// --- Asking

void Checks::begin_round(TimePoint now, Check& check) {
  const SequenceNumber sequence = transmitter_.next_sequence();
  check.rounds[check.round++ % rounds_remembered] = sequence;
  check.refused = check.listens = false;
  choose_helpers(check);
  check.helpers.clear();
  for (const MemberIndex member : helpers_) check.helpers.push_back({table_[member].identity});
  ping(now, check);
  for (const Helper& helper : check.helpers) ask(now, check, helper.who);
  if (context_.config.stream_fallback && check.who->versions().protocol_max >= 3) {
    exchanges_.ping(check.verdict_at, check.who, sequence, Exchange::Asks::check);
  }
}

void Checks::choose_helpers(const Check& check) {
  const auto wanted = [&](MemberIndex member) {
    const Row& row = table_[member];
    return member != context_.self && row.state == MemberState::alive &&
           !runs(row.identity->name());
  };
  if (check.stage == Stage::asking) {
    table_.pick(context_.config.indirect_checks, wanted, helpers_);
    // One that says at once that it was refused as well.
    const auto is_ours = [&](MemberIndex member) { return comparison_.is_ours(member); };
    if (helpers_.empty() || std::ranges::any_of(helpers_, is_ours)) return;
    table_.pick(
        1, [&](MemberIndex member) { return wanted(member) && is_ours(member); }, holders_);
    if (!holders_.empty()) helpers_.back() = holders_.front();
    return;
  }
  table_.pick(asked_of_accused, wanted, helpers_);
  find_neighbours(table_, check.who->name(), RingWay::before, holders, wanted, holders_);
  for (const MemberIndex member : holders_) {
    if (std::ranges::find(helpers_, member) == helpers_.end()) helpers_.push_back(member);
  }
}

void Checks::ping(TimePoint now, const Check& check) {
  const auto member = subject(check);
  const bool suspected = member && table_[*member].state == MemberState::suspect;
  transmitter_.queue(now, {.kind = Intention::Kind::ping,
                           .to = check.who->endpoint(),
                           .peer = check.who,
                           .subject = check.who,
                           .sequence = check.sequence(),
                           .incarnation = suspected ? table_[*member].incarnation : Incarnation{},
                           .buddy = context_.config.buddy_system && suspected,
                           .payload = {}});
}

void Checks::ask(TimePoint now, const Check& check, const IdentityRef& helper) {
  transmitter_.queue(now, {.kind = Intention::Kind::indirect_ping,
                           .to = helper->endpoint(),
                           .peer = helper,
                           .subject = check.who,
                           .sequence = check.sequence(),
                           .incarnation = {},
                           .nack = helper->versions().protocol_max >= 4,
                           .refusal = context_.config.refusals,
                           .payload = {}});
}

// Where a stream was refused, all answer at once: who has not, has not heard us, or we not it.
void Checks::ask_again(TimePoint now, Check& check) {
  if (is_sudden(check) && !check.refused) return begin_round(now, check);
  ping(now, check);
  if (!check.refused) return;
  for (const Helper& helper : check.helpers) {
    if (helper.answered) continue;
    ask(now, check, helper.who);
    // Not one of them is there, it seems. That is no reason to ask everybody in turn.
    if (!check.helped && check.why > Why::did_not_help) silent_.push_back(helper.who);
  }
}

void Checks::check_silent_helpers(TimePoint now) {
  for (const IdentityRef& who : std::exchange(silent_, {})) {
    const auto member = table_.find(who->name());
    if (member && comparison_.is_ours(*member)) begin(now, *member, Why::did_not_help, now);
  }
}

bool Checks::is_refused_itself(const Helper& helper) const {
  return !helper.answered && std::ranges::any_of(checks_, [&](const Check& other) {
    return other.was_refused && other.who->name() == helper.who->name();
  });
}

// --- What comes back

Checks::Check* Checks::find(SequenceNumber sequence) {
  const auto found = std::ranges::find_if(checks_, [&](const Check& check) {
    const auto rounds =
        std::span{check.rounds}.first(std::min<std::size_t>(check.round, rounds_remembered));
    return std::ranges::find(rounds, sequence) != rounds.end();
  });
  return found == checks_.end() ? nullptr : &*found;
}

Checks::Check* Checks::find_latest(SequenceNumber sequence) {
  Check* const check = find(sequence);
  if (check == nullptr) return nullptr;
  return check->sequence() == sequence ? check : nullptr;
}

bool Checks::on_ack(TimePoint now, SequenceNumber sequence) {
  const Check* const check = find(sequence);
  if (check == nullptr) return false;
  find_alive(now, *check, false);
  return true;
}

bool Checks::on_nack(TimePoint now, SequenceNumber sequence, const Endpoint& from,
                     std::uint8_t refused) {
  if (find(sequence) == nullptr) return false;
  Check* const check = find_latest(sequence);
  if (check == nullptr) return true;  // of an earlier round
  check->helped = true;
  if (refused == stands) {
    find_alive(now, *check, true);
    return true;
  }
  auto helper = std::ranges::find_if(
      check->helpers, [&](const Helper& one) { return one.who->endpoint() == from; });
  // It may answer from another of its addresses.
  if (helper == check->helpers.end()) {
    helper = std::ranges::find(check->helpers, false, &Helper::answered);
  }
  if (helper != check->helpers.end()) helper->answered = true;
  if (weigh(now, *check, true)) end(*check);
  return true;
}

void Checks::on_stream_opened(SequenceNumber sequence) {
  if (Check* const check = find_latest(sequence)) check->listens = true;
}

void Checks::on_stream_refused(TimePoint now, SequenceNumber sequence) {
  Check* const check = find_latest(sequence);
  if (check == nullptr) return;
  check->refused = check->was_refused = true;
  if (weigh(now, *check, true)) end(*check);
}

// --- Judging

std::optional<MemberIndex> Checks::subject(const Check& check) const {
  const auto member = table_.find(check.who->name());
  if (!member || is_gone(table_[*member].state)) return std::nullopt;
  if (table_[*member].identity->endpoint() != check.who->endpoint()) return std::nullopt;
  return member;
}

bool Checks::is_refused(TimePoint now, const Check& check, bool all) const {
  if (!check.refused || !context_.config.refusals) return false;
  if (pardons_.has(now, check.who->name())) return false;
  // For half a second members of memberlist say nothing: one of ours who was refused is enough.
  bool answered = false, answered_at_once = false, waits = false, waits_for_ours = false;
  for (const Helper& helper : check.helpers) {
    const auto member = table_.find(helper.who->name());
    const bool is_ours = member && comparison_.is_ours(*member);
    if (helper.answered) {
      answered = true;
      answered_at_once = answered_at_once || is_ours;
    } else if (!is_refused_itself(helper)) {
      waits = true;
      waits_for_ours = waits_for_ours || is_ours;
    }
  }
  return all ? !waits || (answered_at_once && !waits_for_ours) : answered || !waits;
}

bool Checks::weigh(TimePoint now, Check& check, bool all) {
  if (check.stage == Stage::waiting || !is_refused(now, check, all)) return false;
  const auto member = subject(check);
  if (!member) return true;
  if (check.stage == Stage::confirming) {
    check.proved = true;
    return now >= check.dead_at && bury(now, check);
  }
  const bool again = check.dead_at != never;
  if (!again) {
    context_.reporter.count(Counter::refusals);
    const Duration patience = patience_with(now, *member, check);
    check.dead_at = now + patience;
    wait(check, now + patience / 3);
  }
  // Somebody else was first: he judges, and tells us. One of memberlist would not, for a long time.
  const bool known = table_[*member].state == MemberState::suspect;
  if (known && comparison_.is_ours(*member)) check.dead_at += patience_with(now, *member, check);
  if (again || known) accuse(now, check, *member);
  return false;
}

Duration Checks::patience_with(TimePoint now, MemberIndex member, const Check& check) const {
  const Duration patience = context_.config.refused_timeout;
  if (!comparison_.is_ours(member)) {
    return std::max<Duration>(patience, check.since + patience_with_others - now);
  }
  // Who found it out itself judges first, and tells us.
  return check.why == Why::suspected ? 2 * patience : patience;
}

void Checks::wait(Check& check, TimePoint until) {
  check.stage = Stage::waiting;
  check.stage_at = until;
}

void Checks::accuse(TimePoint now, Check& check, MemberIndex member) {
  if (!transmitter_.can_hurry(now)) {
    check.dead_at = std::max<TimePoint>(check.dead_at, now + patience_when_busy);
  }
  check.incarnation = table_[member].incarnation;
  check.accused = true;
  wait(check, check.dead_at - std::min<Duration>((check.dead_at - now) / 2, last_round));
  // That others agree changes nothing here: so it is said once.
  if (table_[member].state == MemberState::alive) claims_.suspect(now, member, check.incarnation);
}

bool Checks::bury(TimePoint now, const Check& check) {
  const auto member = subject(check);
  if (!member) return true;
  const Row& row = table_[*member];
  if (row.state != MemberState::suspect || row.incarnation != check.incarnation) {
    pardon(now, check);  // it has contradicted
    return true;
  }
  const bool bond = check.why == Why::bond_ended;
  claims_.bury(now, *member, bond ? Evidence::bond_ended : Evidence::refused);
  return true;
}

void Checks::pardon(TimePoint now, const Check& check) {
  context_.reporter.count(Counter::pardons);
  pardons_.add(now, check.who);
}

void Checks::find_alive(TimePoint now, const Check& check, bool vetoed) {
  context_.reporter.count(vetoed ? Counter::vetoes : Counter::checks_answered);
  if (check.was_refused) pardon(now, check);
  if (check.why == Why::probe_failed && !vetoed) context_.losses.on_sign(now);
  if (const auto member = subject(check)) claims_.answered(now, *member);
  end(check);
}

void Checks::find_silent(TimePoint now, const Check& check) {
  const auto member = subject(check);
  if (!member) return;
  const bool host_is_silent = !check.listens && comparison_.is_ours(*member);
  claims_.witness(now, *member, check.incarnation, check.since,
                  host_is_silent ? context_.config.witness_timeout : Duration{0});
}

void Checks::find_nobody(TimePoint now, const Check& check) {
  if (!context_.doubt.doubts(now)) return find_silent(now, check);
  tell_of_isolation(now, *check.who);
}

void Checks::tell_of_isolation(TimePoint now, const Identity& asked) {
  context_.health.on_trouble();
  context_.reporter.tell_limited(
      now, Fact::Level::warning, Fact::Id::isolated,
      {{"member", asked.name()}, {"silence", std::uint64_t{context_.doubt.hears_nobody(now)}}});
}

bool Checks::judge(TimePoint now, Check& check) {
  if (weigh(now, check, false)) return true;
  if (check.stage == Stage::waiting || check.proved) return false;
  if (check.stage == Stage::confirming && now < check.dead_at + proof_longest) {
    begin_stage(now, check, Stage::confirming);
    return false;
  }
  if (check.helped || check.was_refused || check.helpers.empty()) {
    find_silent(now, check);
  } else {
    find_nobody(now, check);
  }
  return true;
}

void Checks::end(const Check& check) { checks_.erase(checks_.begin() + (&check - checks_.data())); }

// --- Time

TimePoint Checks::due(const Check& check) {
  if (check.stage == Stage::waiting) return check.stage_at;
  if (check.proved) return check.dead_at;
  return std::min(check.again_at, check.verdict_at);
}

TimePoint Checks::next_deadline() const {
  TimePoint next = verifications_.empty() ? never : verifications_.front().at;
  for (const Check& check : checks_) next = std::min(next, due(check));
  return next;
}

bool Checks::go_on(TimePoint now, Check& check) {
  if (!subject(check)) return true;
  if (check.stage == Stage::waiting) {
    begin_stage(now, check, check.accused ? Stage::confirming : Stage::asking);
    return false;
  }
  if (check.proved) return bury(now, check);
  if (now >= check.verdict_at) return judge(now, check);
  if (weigh(now, check, true)) return true;
  if (check.stage == Stage::waiting || check.proved) return false;
  plan_next(now, check);
  ask_again(now, check);
  return false;
}

void Checks::on_deadline(TimePoint now) {
  if (!verifications_.empty() && verifications_.front().at <= now) verify_what_is_due(now);
  for (std::size_t i = 0; i < checks_.size();) {
    if (due(checks_[i]) > now || !go_on(now, checks_[i])) {
      ++i;
    } else {
      end(checks_[i]);
    }
  }
  check_silent_helpers(now);
}

void Checks::excuse(TimePoint now) {
  std::erase_if(checks_, [&](const Check& check) { return check.began < now; });
}

}  // namespace gossipod::swim
