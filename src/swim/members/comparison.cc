#include "swim/members/comparison.h"

#include "swim/common/formulas.h"

namespace gossipod::swim {

void Comparison::note_partner(MemberIndex member, bool compares) {
  if (!on()) return;
  partners_ = static_cast<std::uint16_t>(partners_ << 1 | (compares ? 1 : 0));
  if (compares && table_[member].compares == Row::Compares::no) ++late_supporters_;
  table_.row(member).compares = compares ? Row::Compares::yes : Row::Compares::no;
}

std::optional<std::uint32_t> Comparison::on_answer(TimePoint now, MemberIndex from, Bytes digest) {
  if (!on()) return std::nullopt;
  const auto theirs = DigestField::read(digest);
  const bool same = DigestField::is_same(digest) || theirs == table_.digest();
  note_partner(from, same || theirs);
  table_.index_endpoint(from);
  if (same) {
    agreed_until_ = now + 2 * context_.config.probing_interval;
    unexplained_since_.reset();
  }
  return same ? std::nullopt : theirs;
}

void Comparison::on_short_mark(const Endpoint& from) {
  const auto member = on() ? table_.find(from) : std::nullopt;
  if (member) table_.row(*member).compares = Row::Compares::yes;
}

std::size_t Comparison::comparing(TimePoint now) {
  if (now < count_at_) return comparing_;
  count_at_ = now + context_.config.probing_interval;
  comparing_ =
      static_cast<std::size_t>(std::ranges::count_if(table_.order(), [&](MemberIndex member) {
        return !is_gone(table_[member].state) && is_ours(member);
      }));
  return comparing_;
}

DigestField Comparison::ours() const { return on() ? DigestField{table_.digest()} : DigestField{}; }

DigestField Comparison::answer(std::optional<std::uint32_t> theirs) const {
  if (!on() || !theirs) return {};
  return *theirs == table_.digest() ? DigestField::same() : ours();
}

RecentChanges::Set Comparison::explain(TimePoint now, std::uint32_t theirs) {
  if (!on() || theirs == table_.digest()) return 0;
  context_.reporter.count(Counter::differences_found);
  const RecentChanges::Set set = changes_.explain(table_.digest() - theirs);
  if (set == 0 || !may_retransmit(now)) return 0;
  context_.reporter.count(Counter::differences_explained);
  return set;
}

RecentChanges::Set Comparison::correct(TimePoint now, MemberIndex member, std::uint32_t theirs) {
  if (!on() || theirs == table_.digest()) return 0;
  context_.reporter.count(Counter::differences_found);
  if (const RecentChanges::Set set = changes_.explain(table_.digest() - theirs)) {
    context_.reporter.count(Counter::differences_explained);
    unexplained_since_.reset();
    return set;
  }
  if (phase_.mass_start) return 0;  // all lists differ, and the catch-up repairs them
  ++unexplained_;
  const bool first = !unexplained_since_;
  if (first) unexplained_since_ = now;
  const bool lasts =
      now - changes_.moved_at() >= settled || now - *unexplained_since_ >= unexplained_timeout;
  const bool regular = context_.config.push_pull_interval > Duration{0};
  // A node that is catching up starts push-pulls anyway.
  const bool asks = lasts && regular && !phase_.catching_up;
  if (first || !asks) return RecentChanges::latest(resent_max);
  if (may_ask(now)) partner_ = member;
  return 0;  // only a push-pull could help
}

// Allows bursts, but on average only the rate of periodic push-pulls.
bool Comparison::may_ask(TimePoint now) {
  push_pulls_.set_rate(push_pull_burst,
                       context_.config.push_pull_interval * push_pull_scale(table_.size()));
  return push_pulls_.take(now);
}

RecentChanges::Set Comparison::remind(TimePoint now, MemberIndex member) const {
  if (phase_.mass_start && table_[member].compares != Row::Compares::no) return 0;
  return is_ours(member) ? 0 : changes_.since(now - recent_window(), resent_max);
}

bool Comparison::agrees(TimePoint now, MemberIndex member) const {
  return compares(member) && now <= agreed_until_;
}

}  // namespace gossipod::swim
