#include "shrink.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "checks.h"
#include "json_lines.h"

namespace gossipod::sim::contract {
namespace {

// Records that stay or go together, such as a fault and its end.
struct Group {
  Records records;
  bool is_kept = false;
};

class Grouper {
 public:
  Grouper(const History& history, const Obligation& violated)
      : violated_{violated}, period_{violated.period} {
    for (const Record& record : history.records) {
      if (record.type == Type::start) starts_[record.p] = &record;
      if (record.type == Type::heal) healed_[record.id] = record.t2;
      if (is_view(record) && record.t < period_.begin) {
        Seconds& last = last_before_[{record.type, record.p, record.name}];
        last = std::max(last, record.t);
      }
    }
    for (const Record& record : history.records) add(record);
  }

  // Kinds of records are adjacent, so that whole kinds go in one step.
  [[nodiscard]] std::vector<Group> groups() && {
    std::vector<Group> all;
    all.reserve(groups_.size());
    for (auto& [key, group] : groups_) all.push_back(std::move(group));
    return all;
  }

 private:
  using Key = std::tuple<Type, Text, Text, std::uint64_t>;

  static bool is_view(const Record& record) {
    return record.type == Type::lists || record.type == Type::member ||
           record.type == Type::holds || record.type == Type::state;
  }

  [[nodiscard]] bool is_party(Text process) const {
    return process == violated_.process || starts_.at(process)->name == violated_.member;
  }

  // The types from which the violated check takes a process's view.
  [[nodiscard]] bool matters(const Record& view) const {
    const bool is_poll = view.type == Type::lists || view.type == Type::holds;
    const bool is_map = view.type == Type::holds || view.type == Type::state;
    const Check check = violated_.check;
    if (is_map && check < Check::stamp_identifies_content) return false;
    return check == Check::events_never_dropped || check == Check::state_events ||
           is_poll == starts_.at(view.p)->details->settings.polls;
  }

  void put(const Record& record, const Key& key, bool keep) {
    Group& group = groups_[key];
    group.records.push_back(&record);
    group.is_kept = group.is_kept || keep;
  }

  void add_view(const Record& record) {
    const auto last = last_before_.find({record.type, record.p, record.name});
    const bool is_early = last != last_before_.end() && record.t < last->second;
    const bool is_late = record.t > period_.end;
    const bool is_between_parties =
        (record.p == violated_.process &&
         (violated_.member.empty() || record.name == violated_.member)) ||
        (is_party(record.p) && record.name == starts_.at(violated_.process)->name);
    put(record, {record.type, record.p, record.name, is_early ? 0 : 1 + std::uint64_t{is_late}},
        !is_early && !is_late && is_between_parties && matters(record));
  }

  void add(const Record& record) {
    const bool is_accused = record.p == violated_.process;
    const bool in_period = record.t2 >= period_.begin && record.t <= period_.end;
    const Key own{record.type, record.p, {}, ++count_};
    if (is_view(record)) return add_view(record);
    switch (record.type) {
      case Type::start:
      case Type::stop:
        return put(record, {Type::start, record.p, {}, 0}, is_accused);
      case Type::pause:
      case Type::resume:
      case Type::stop_reading:
      case Type::resume_reading:
        return put(record, {Type::pause, record.p, {}, 0}, in_period && is_party(record.p));
      case Type::fault:
      case Type::heal: {
        const auto healed = healed_.find(record.id);
        const bool in_effect = record.type == Type::fault && record.t <= period_.end &&
                               (healed == healed_.end() || healed->second >= period_.begin);
        return put(record, {Type::fault, {}, {}, record.id}, in_effect);
      }
      case Type::send:
        return put(record, {Type::send, {}, {}, record.id}, false);
      case Type::deliver:
        return put(record, is_accused ? Key{Type::send, {}, {}, record.id} : own, false);
      case Type::missed:
        return put(record, own, is_accused && in_period);
      case Type::join:
      case Type::leave:
        return put(record, own, in_period && is_party(record.p));
      case Type::write:  // without its write, any map is one that its owner never had
        return put(record, own, violated_.check == Check::whole_map && is_party(record.p));
      default:
        return put(record, own, false);
    }
  }

  const Obligation& violated_;
  Span period_;
  std::map<Text, const Record*> starts_;
  std::map<std::uint64_t, Seconds> healed_;
  std::map<std::tuple<Type, Text, Text>, Seconds> last_before_;
  std::map<Key, Group> groups_;
  std::uint64_t count_ = 0;
};

}  // namespace

Records shrink(const History& history, const Obligation& violated) {
  const std::vector<Group> groups = Grouper{history, violated}.groups();
  Records kept;
  std::vector<const Group*> left;
  for (const Group& group : groups) {
    if (group.is_kept) {
      kept.insert(kept.end(), group.records.begin(), group.records.end());
    } else {
      left.push_back(&group);
    }
  }
  const auto without = [&](std::size_t from, std::size_t to) {
    Records records = kept;
    for (std::size_t i = 0; i < left.size(); ++i) {
      if (i < from || i >= to)
        records.insert(records.end(), left[i]->records.begin(), left[i]->records.end());
    }
    std::ranges::sort(records, std::less<>{});  // their original order
    return records;
  };
  std::size_t budget = 5'000'000 + 20 * history.records.size();  // records to check
  for (std::size_t chunk = left.size() / 2 + 1; budget > 0;) {
    const std::size_t before = left.size();
    for (std::size_t to = left.size(); to > 0 && budget > 0;) {
      const std::size_t from = to - std::min(to, chunk);
      const Records rest = without(from, to);
      budget -= std::min(budget, rest.size());
      if (check(history.header, rest, Report{violated})[violated.check].first) {
        left.erase(left.begin() + static_cast<std::ptrdiff_t>(from),
                   left.begin() + static_cast<std::ptrdiff_t>(to));
      }
      to = from;
    }
    if (chunk == 1 && left.size() == before) break;
    chunk = (chunk + 1) / 2;
  }
  return without(0, 0);
}

std::string explain(const History& history, const Violation& violation) {
  return "seed " + std::to_string(history.header.seed) + " violates " +
         std::string{name_of(violation.obligation.check)} + ": " + violation.text + "\n" +
         to_json_lines(history.header, shrink(history, violation.obligation));
}

}  // namespace gossipod::sim::contract
