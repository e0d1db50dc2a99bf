// Guarantees 1 to 4 of docs/state.md: which maps a reader may see.
#include <algorithm>
#include <set>

#include "checks.h"

namespace gossipod::sim::contract {
namespace {

// What the processes of one member have written.
class Writes {
 public:
  Writes(const Model& model, Text name, Report& report) {
    for (const Process* owner : model.named(name)) {
      if (!owner->settings.state) continue;
      written_[{owner, ""}] = owner->start->t;  // a map starts empty
      owners_.push_back(owner);
      for (const Record* own : records_of(owner->maps(), name)) {
        if (own->details->stamp) generations_[own->details->stamp->generation].insert(owner);
      }
      const Record* previous = nullptr;
      for (const Record* write : owner->writes) {
        add(*owner, *write, report);
        if (write->ok() && previous != nullptr) check_version(*owner, *previous, *write, report);
        previous = write->ok() ? write : nullptr;
      }
    }
  }

  void check_read(const Process& reader, const Record& read, Report& report) {
    const Stamp stamp = *read.details->stamp;
    const std::optional<Text> digest = read.details->digest;
    const auto generation = generations_.find(stamp.generation);
    const bool was_written = std::ranges::any_of(owners_, [&](const Process* owner) {
      if (generation != generations_.end() && !generation->second.contains(owner)) return false;
      const auto found = written_.find({owner, digest.value_or("")});
      return found != written_.end() && found->second <= read.t;
    });
    report.require(was_written, {Check::whole_map, reader.id, read.name, {read.t, read.t}}, [&] {
      return "read a map of " + std::string{read.name} + " at " + text_of(stamp) +
             " that its owner never had";
    });
    if (digest) check_content(reader, read.name, read, report);
  }

 private:
  void add(const Process& owner, const Record& write, Report& report) {
    const Text result = write.result;
    if (result == "too_large" || result == "invalid_config" || result == "left") return;
    const bool is_valid = write.ok() || result == "unknown" || result == "stopped";
    report.require(is_valid, {Check::whole_map, owner.id, owner.name, {write.t, write.t2}},
                   [&] { return "could not write: " + std::string{result}; });
    written_.try_emplace({&owner, *write.details->digest}, write.t);
    if (!write.ok()) return;
    generations_[write.details->stamp->generation].insert(&owner);
    check_content(owner, owner.name, write, report);
  }

  static void check_version(const Process& owner, const Record& previous, const Record& write,
                            Report& report) {
    const Stamp before = *previous.details->stamp;
    const Stamp after = *write.details->stamp;
    if (before.generation != after.generation) return;
    const bool changes = previous.details->digest != write.details->digest;
    report.require(after.version == before.version + (changes ? 1 : 0),
                   {Check::stamp_identifies_content, owner.id, owner.name, {previous.t, write.t2}},
                   [&] { return "got the stamp " + text_of(after) + " after " + text_of(before); });
  }

  void check_content(const Process& process, Text name, const Record& record, Report& report) {
    const Details& details = *record.details;
    const Text first = contents_.try_emplace(*details.stamp, *details.digest).first->second;
    report.require(first == *details.digest,
                   {Check::stamp_identifies_content, process.id, name, {record.t, record.t2}},
                   [&] { return "has a second content for the stamp " + text_of(details.stamp); });
  }

  std::vector<const Process*> owners_;
  std::map<std::uint64_t, std::set<const Process*>> generations_;
  std::map<std::pair<const Process*, Text>, Seconds> written_;  // when a digest first existed
  std::map<Stamp, Text> contents_;
};

void check_order(const Process& reader, Text name, const Records& reads, Report& report) {
  const Record* highest = nullptr;
  for (const Record* read : reads) {
    if (!read->details->stamp) continue;
    if (highest != nullptr) {
      const bool met = !(*read->details->stamp < *highest->details->stamp);
      report.require(met, {Check::stamp_never_decreases, reader.id, name, {highest->t, read->t}},
                     [&] {
                       return "read " + std::string{name} + " at " + text_of(read->details->stamp) +
                              " after " + text_of(highest->details->stamp);
                     });
      if (!met) continue;
    }
    highest = read;
  }
}

void check_owner_is_listed(const Model& model, const Process& reader, Text name,
                           const Records& reads, Report& report) {
  const Spans unlisted = reader.active - reader.listing(name).maybe_alive;
  const Seconds end =
      reader.active.before_period(reader.lag, std::min(model.header().end, reader.lifetime().end));
  for (std::size_t i = 0; i < reads.size(); ++i) {
    if (!reads[i]->details->stamp) continue;
    const Spans held{reads[i]->t, i + 1 < reads.size() ? reader.earliest(*reads[i + 1]) : end};
    const Spans wrong = held & unlisted;
    const Seconds at = wrong.empty() ? reads[i]->t : wrong.begin()->begin;
    report.require(wrong.empty(),
                   {Check::maps_only_of_live_members, reader.id, name, {reads[i]->t, at}}, [&] {
                     return "holds a map of " + std::string{name} + " at " + text_of(at) +
                            ", but does not list it";
                   });
  }
}

}  // namespace

void check_reads(const Model& model, Report& report) {
  std::map<Text, Writes> writes;
  for (const Process& owner : model.processes()) {
    writes.try_emplace(owner.name, model, owner.name, report);
  }
  for (const Process& reader : model.processes()) {
    for (const RecordsByName* source : {&reader.state_events, &reader.holds}) {
      for (const auto& [name, reads] : *source) {
        Writes& owner = writes.try_emplace(name, model, name, report).first->second;
        for (const Record* read : reads) {
          if (read->details->stamp) owner.check_read(reader, *read, report);
        }
        check_order(reader, name, reads, report);
      }
    }
    for (const auto& [name, reads] : reader.maps()) {
      if (name != reader.name) check_owner_is_listed(model, reader, name, reads, report);
    }
  }
}

}  // namespace gossipod::sim::contract
