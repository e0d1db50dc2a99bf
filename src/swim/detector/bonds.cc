#include "swim/detector/bonds.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "swim/members/peer_selector.h"

namespace gossipod::swim {

// --- Outgoing bonds

bool Bonds::is_eligible(TimePoint now, MemberIndex member) const {
  const Row& row = table_[member];
  if (member == context_.self || row.state != MemberState::alive) return false;
  if (row.compares == Row::Compares::no || row.identity->versions().protocol_max < 3) return false;
  const std::string_view name = row.identity->name();
  if (detector_.is_checking(name) || (!tries_unknown_ && !comparison_.is_ours(member)))
    return false;
  return std::ranges::none_of(
      skipped_, [&](const Skipped& one) { return one.until > now && one.who->name() == name; });
}

// A failure that was caused by a crash does not apply to the next process of that name.
void Bonds::forget_failures_of_the_dead(TimePoint now) {
  const auto has_died = [&](const IdentityRef& who) { return !table_.find_live(who->name()); };
  std::erase_if(skipped_, [&](const Skipped& one) { return has_died(one.who); });
  if (!dropped_by_ || !has_died(dropped_by_)) return;
  dropped_by_ = {};
  drops_ = drops_allowed;
  scan_at_ = std::min(scan_at_, now);
}

void Bonds::scan(TimePoint now) {
  const std::size_t count = context_.keeps_streams ? context_.config.bonds : 0;
  const bool changed = table_.epoch() != seen_epoch_ || now >= again_at_ ||
                       comparison_.late_supporters() != seen_supporters_;
  if (count == 0 || context_.leaving) return;
  if (std::exchange(seen_passages_, table_.passages()) != table_.passages())
    forget_failures_of_the_dead(now);
  if (phase_.in_a_crowd) {
    // All members of a mass join finish at about the same time, so jitter their connections.
    const Duration spread = opening_gap * static_cast<Duration::rep>(table_.size());
    scan_at_ = now + context_.rng.below(spread);
    return;
  }
  if (now < scan_at_ || !changed) return;
  // Scan large tables less often.
  constexpr std::size_t rows_per_interval = 4096;
  scan_at_ = now + context_.config.probing_interval * (1 + table_.size() / rows_per_interval);
  seen_epoch_ = table_.epoch();
  seen_supporters_ = comparison_.late_supporters();
  again_at_ = never;
  for (const Skipped& one : skipped_) {
    if (one.until > now) again_at_ = std::min(again_at_, one.until);
  }
  const auto can_bond = [&](MemberIndex member) { return is_eligible(now, member); };
  wanted_ = PeerSelector{context_, table_}.select(count, Peers::listed, can_bond, AlongRing{});

  // The table's epoch does not change when a check ends or a member turns out to support bonds.
  if (detector_.is_checking()) again_at_ = std::min(again_at_, scan_at_);
  if (wanted_.size() < count) again_at_ = std::min<TimePoint>(again_at_, now + failed_backoff / 2);

  std::erase_if(bonds_, [&](const Bond& bond) {
    const bool wanted = std::ranges::any_of(wanted_, [&](MemberIndex member) {
      const Identity& who = *table_[member].identity;
      return who.name() == bond.who->name() && who.endpoint() == bond.who->endpoint();
    });
    // Keep the bond to a member that is suspect or being checked, because it may be healthy.
    if (wanted || detector_.is_checking(bond.who->name())) return false;
    const auto member = table_.find(bond.who->name());
    if (member && table_[*member].state == MemberState::suspect) return false;
    exchanges_.reset(bond.stream);
    return true;
  });
  open_next(now);
}

// Opens one bond at a time, because neighbours change often while many members start together.
void Bonds::open_next(TimePoint now) {
  if (std::ranges::any_of(bonds_, [](const Bond& bond) { return !bond.holds; })) return;
  for (const MemberIndex member : wanted_) {
    const IdentityRef& who = table_[member].identity;
    if (!who || !is_eligible(now, member)) {
      seen_epoch_ = 0;  // it changed since it was chosen, so choose again
      continue;
    }
    const bool has = std::ranges::any_of(
        bonds_, [&](const Bond& bond) { return bond.who->name() == who->name(); });
    if (has) continue;
    const StreamId stream = exchanges_.open(
        now + context_.config.stream_timeout,
        {.owner = this,
         .peer = who,
         .sequence = SequenceNumber{static_cast<std::uint32_t>(context_.rng.next())}});
    bonds_.push_back({who, stream, now});
    return;
  }
}

std::vector<std::uint8_t> Bonds::describe_ends(StreamId stream) const {
  auto ends = context_.stream_ends ? context_.stream_ends(stream) : std::nullopt;
  if (!ends) return {};
  if (stream.incoming()) std::swap(ends->local, ends->remote);
  std::vector<std::uint8_t> bytes;
  for (const Endpoint& end : {ends->local, ends->remote}) {
    bytes.insert(bytes.end(), end.ip.begin(), end.ip.end());
    bytes.push_back(static_cast<std::uint8_t>(end.port >> 8U));
    bytes.push_back(static_cast<std::uint8_t>(end.port));
  }
  return bytes;
}

void Bonds::on_opened(const Exchange& exchange) {
  const std::vector<std::uint8_t> ends = describe_ends(exchange.stream);
  wire::Ping ping = exchanges_.ping_for(exchange);
  ping.keep = 1;
  ping.ends = ends;
  exchanges_.send(exchange.stream, ping);
}

void Bonds::on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) {
  const wire::Ack* const ack = exchanges_.read_ack(now, exchange, reply);
  if (ack == nullptr || ack->keep == 0) {
    exchanges_.finish(exchange.stream);
    const Error why = unexpected_reply(reply);
    return end(now, exchange, &why, /*declined=*/ack != nullptr);
  }
  exchanges_.keep(exchange);
  const auto bond = std::ranges::find(bonds_, exchange.stream, &Bond::stream);
  if (bond == bonds_.end()) return exchanges_.reset(exchange.stream);  // not needed any more
  bond->holds = true;
  bond->direct = ack->keep == keep_direct;
  declined_ = 0;
  bond->since = now;
  if (const auto member = table_.find(bond->who->name())) comparison_.on_bond(*member);
  open_next(now);
}

// Skips a member for a while. The next member in the ring is used instead. The failure may be a
// proxy's restart, so the time starts short and doubles, unless many members have failed.
Duration Bonds::skip(TimePoint now, IdentityRef who, Duration at_least) {
  std::erase_if(skipped_, [&](const Skipped& old) { return old.until + failed_backoff <= now; });
  const auto earlier = std::ranges::find_if(
      skipped_, [&](const Skipped& old) { return old.who->name() == who->name(); });
  Duration length = skipped_.size() < brief_skips_max ? first_backoff : failed_backoff;
  if (earlier != skipped_.end()) {
    length = std::min(2 * earlier->length, failed_backoff);
    skipped_.erase(earlier);
  }
  if (skipped_.size() == skipped_max) skipped_.erase(skipped_.begin());
  length = std::max(length, at_least);
  skipped_.push_back({std::move(who), now + length, length});
  again_at_ = std::min<TimePoint>(again_at_, now + length);
  seen_epoch_ = 0;
  return length;
}

void Bonds::end(TimePoint now, const Exchange& exchange, const Error* why, bool declined) {
  const bool refused = exchange.refused;
  const auto found = std::ranges::find(bonds_, exchange.stream, &Bond::stream);
  if (found == bonds_.end()) return;
  const Bond bond = std::move(*found);
  bonds_.erase(found);
  if (why != nullptr && why->code == Errc::system) return on_descriptor_shortage(now, *why);
  const auto member = table_.find(bond.who->name());
  const bool dropped = bond.holds && now - bond.since < std::chrono::seconds{1};
  Duration backoff{};
  if (!bond.holds || dropped) {
    const Duration if_declined =
        member && comparison_.is_ours(*member) ? failed_backoff : declined_backoff;
    backoff = skip(now, bond.who, declined ? if_declined : Duration{0});
    // Back off after repeated failures: the nodes of one process run out of descriptors together,
    // and in a memberlist cluster this node would otherwise try thousands of members in turn.
    if (!refused && ++declined_ >= declined_max) scan_at_ = now + std::min(backoff, failed_backoff);
    tries_unknown_ = tries_unknown_ && declined_ < declined_max;
  }
  if (!bond.holds && !refused) return;
  if (!member || table_[*member].identity->endpoint() != bond.who->endpoint()) return;
  using Trigger = Detector::Trigger;
  const bool is_evidence = bond.direct && why == nullptr;
  detector_.check(now, *member, is_evidence ? Trigger::bond_closed : Trigger::bond_broken);
  // A peer that is short of descriptors accepts the bond and closes it at once.
  if (dropped) dropped_by_ = bond.who;
  const bool was_early_retry = backoff > first_backoff && backoff < failed_backoff;
  if (dropped && !was_early_retry && !drops_.take(now)) {
    scan_at_ = now + (bond.direct ? shortage_backoff : failed_backoff);  // or it was a proxy
    return;
  }
  // More refusals would displace skipped members, and the search would never end.
  if (refused && skipped_.size() == skipped_max) {
    scan_at_ = now + failed_backoff;
    return;
  }
  // Rescan now: the next members in the ring have lost a bond holder and may have failed with it.
  // If the member is healthy, its bond is reopened.
  scan_at_ = now;
  seen_epoch_ = 0;
  scan(now);
  again_at_ = std::min(again_at_, now + context_.config.probing_interval);
}

// This process is short of descriptors.
void Bonds::on_descriptor_shortage(TimePoint now, const Error& why) {
  wanted_.clear();  // otherwise each response would open the next bond
  scan_at_ = now + shortage_backoff;
  seen_epoch_ = 0;
  if (std::exchange(shortage_logged_, true)) return;
  context_.reporter.tell(now, Fact::Level::warning, Fact::Id::no_bonds,
                         {{"why", std::string_view{why.detail}}});
}

void Bonds::leave() {
  for (const Bond& bond : bonds_) exchanges_.reset(bond.stream);
  bonds_.clear();
}

bool Bonds::is_open(std::string_view name) const {
  return std::ranges::any_of(
      bonds_, [&](const Bond& bond) { return bond.holds && bond.who->name() == name; });
}

std::size_t Bonds::size() const {
  return static_cast<std::size_t>(std::ranges::count(bonds_, true, &Bond::holds));
}

// --- Incoming bonds

std::uint8_t Bonds::accept(StreamId stream, const Endpoint& from, const wire::Ping& ping) {
  // The end of an earlier bond may be noticed late, and then be about a previous process.
  for (Accepted& earlier : accepted_) {
    if (earlier.holder == ping.source_node) earlier.direct = false;
  }
  const bool holds = context_.keeps_streams && context_.config.bonds > 0 && !context_.leaving;
  if (!holds || accepted_.size() >= limits::bonds_in_max) return 0;
  const Source source = source_of(from);
  const auto same = std::ranges::count(accepted_, source, &Accepted::source);
  if (std::cmp_greater_equal(same, limits::bonds_in_per_source_max)) return 0;
  const bool direct = !ping.ends.empty() && std::ranges::equal(ping.ends, describe_ends(stream));
  accepted_.push_back(
      {stream, source, std::string{ping.source_node.substr(0, limits::name_bytes_max)}, direct});
  return direct ? keep_direct : 1;
}

void Bonds::on_accepted_end(TimePoint now, StreamId stream, const Error* why) {
  const auto found = std::ranges::find(accepted_, stream, &Accepted::stream);
  if (found == accepted_.end()) return;
  const Accepted bond = std::move(*found);
  accepted_.erase(found);
  if (why != nullptr && why->code == Errc::system) on_descriptor_shortage(now, *why);
  const auto member = why == nullptr && bond.direct ? table_.find(bond.holder) : std::nullopt;
  if (member && source_of(table_[*member].identity->endpoint()) == bond.source) {
    detector_.on_incoming_bond_closed(now, *member);
  }
}

std::vector<IdentityRef> Bonds::leaving_holders() const {
  std::vector<IdentityRef> holders;
  for (const Accepted& bond : accepted_) {
    const auto member = table_.find(bond.holder);
    if (member && table_[*member].state == MemberState::left) {
      holders.push_back(table_[*member].identity);
    }
  }
  return holders;
}

}  // namespace gossipod::swim
