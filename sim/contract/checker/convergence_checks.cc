// Guarantee 5 of docs/state.md and the situations on that page: which maps a reader must have, and
// by when.
#include <algorithm>
#include <set>

#include "bounds.h"
#include "checks.h"
#include "links.h"

namespace gossipod::sim::contract {
namespace {

// For each reader, when a chain of at most so many links leads from the owner to it.
using Chains = std::map<const Process*, Spans>;

class Owner {
 public:
  Owner(const Model& model, const Links& links, const Process& self, Report& report)
      : model_{model}, links_{links}, self_{self}, report_{report} {
    for (const Record* own : records_of(self.maps(), self.name)) {
      if (own->details->stamp) generations_.insert(own->details->stamp->generation);
    }
    for (const Record* write : self.writes) {
      if (!write->ok()) continue;
      writes_.push_back(write);
      generations_.insert(write->details->stamp->generation);
    }
    for (const Process* earlier : model.named(self.name)) {
      if (earlier == &self) break;
      if (!earlier->settings.state) continue;
      replaces_map_ = true;
      clock_went_back_ = clock_went_back_ || earlier->settings.clock > self.settings.clock;
    }
  }

  // Adds how long each small write under loss took, with its reader.
  void check(std::vector<Seconds>& delays) {
    if (self_.settings.state ? generations_.empty() : !replaces_map_) return;
    const std::vector<Chains> chains = find_chains();
    for (const auto& [reader, longest] : chains.back()) {
      check_guarantee(*reader, chains);
      if (!self_.settings.state) continue;
      check_restart(*reader);
      for (const Record* write : writes_) check_situations(*reader, *write, delays);
    }
  }

 private:
  [[nodiscard]] std::vector<Chains> find_chains() const {
    std::vector<Chains> all(1);
    for (const Process& reader : model_.processes()) {
      if (&reader == &self_ || !Links::takes_part(reader) || !overlap(reader, self_)) continue;
      if (!links_.may_lack_memory(reader)) all[0][&reader] = links_.between(self_, reader);
    }
    for (;;) {
      Chains longer = all.back();
      for (auto& [reader, spans] : longer) {
        const Spans wanted =
            (reader->listing(self_.name).alive & reader->active & self_.active) - spans;
        if (wanted.empty()) continue;
        for (const auto& [source, reached] : all.back()) {
          if (source != reader)
            spans = spans | (wanted & reached & links_.between(*source, *reader));
        }
      }
      if (longer == all.back()) return all;
      all.push_back(std::move(longer));
    }
  }

  // A null `write` stands for the map with which the owner started.
  [[nodiscard]] bool satisfies(const Record* read, const Record* write) const {
    const std::optional<Stamp> stamp = read != nullptr ? read->details->stamp : std::nullopt;
    if (!self_.settings.state) return !stamp;
    return stamp && generations_.contains(stamp->generation) &&
           (write == nullptr || !(*stamp < *write->details->stamp));
  }

  void require(Check check, const Process& reader, const Record* write, Span period) {
    const Seconds due = reader.settings.polls ? reader.active.after_period(reader.lag, period.end)
                                              : reader.due(period.end);
    if (due == forever) return;
    const Records& reads = records_of(reader.maps(), self_.name);
    const Record* held = latest_at(reads, due);
    const bool met = satisfies(held, write) || satisfies(latest_at(reads, period.end), write);
    report_.await(
        met, {check, reader.id, self_.name, {period.begin, due}}, model_.header().end, [&] {
          return "holds " + text_of(held != nullptr ? held->details->stamp : std::nullopt) +
                 " of " + std::string{self_.id} + " at " + text_of(due) + ", instead of " +
                 (write != nullptr ? text_of(write->details->stamp)
                                   : "what that process started with");
        });
  }

  [[nodiscard]] const Record* last_write(Seconds time) const {
    const auto after = std::ranges::upper_bound(writes_, time, {}, &Record::t2);
    return after == writes_.begin() ? nullptr : *(after - 1);
  }

  // The time starts with each write and with each link.
  void check_guarantee(const Process& reader, const std::vector<Chains>& chains) {
    std::set<Seconds> starts;
    for (const Record* write : writes_) starts.insert(write->t2);
    for (const Chains& level : chains) {
      for (const Span& span : level.at(&reader)) starts.insert(span.begin);
    }
    for (const Seconds since : starts) {
      Seconds deadline = forever;
      std::size_t links = 0;
      while (deadline == forever && links < chains.size()) {
        const Spans& linked = chains[links].at(&reader);
        deadline = links_.deadline(reader, linked, ++links, since);
      }
      const Record* write = last_write(since);
      require(situation(reader, write, since, links), reader, write, {since, deadline});
    }
  }

  [[nodiscard]] Check situation(const Process& reader, const Record* write, Seconds since,
                                std::size_t links) const {
    if (!self_.settings.state) return Check::owner_restarts_without_state;
    if (clock_went_back_) return Check::generation_goes_back;
    if (links > 1) return Check::chained_reader_has_write;
    const Listing& listing = reader.listing(self_.name);
    const bool was_dead = (listing.known - listing.maybe_alive).touches(self_.start->t2, since);
    const bool starts_with_write = write != nullptr && write->t2 == since;
    return was_dead && !starts_with_write ? Check::partition_heals : Check::linked_reader_has_write;
  }

  void check_restart(const Process& reader) {
    const auto join = std::ranges::find_if(self_.joins, &Record::ok);
    if (!replaces_map_ || clock_went_back_ || join == self_.joins.end()) return;
    const Span* link = links_.between(self_, reader).next((*join)->t2);
    if (link == nullptr) return;
    const Seconds since = std::max((*join)->t2, link->begin);
    const Span period{since, since + bounds::write_without_faults};
    const Spans faultless =
        links_.between(self_, reader) - model_.during([](const Fault&) { return true; });
    if (faultless.covers(period.begin, period.end + reader.lag)) {
      require(Check::owner_restarts, reader, nullptr, period);
    }
  }

  void check_situations(const Process& reader, const Record& write, std::vector<Seconds>& delays) {
    const Path& path = model_.path(self_, reader);
    const Connection& connection = model_.connection(self_, reader);
    const auto lasts = [&](const Spans& spans, Seconds length) {
      return spans.covers(write.t, write.t2 + length + reader.lag);
    };
    const Spans direct = connection.direct & model_.configured_path(self_, reader);
    const auto is_good = [&](Seconds length) {
      return lasts(direct, length) && lasts(connection.good, length) &&
             lasts(connection.mutual, length);
    };
    const Seconds second = bounds::change_with_small_mtu;
    if (lasts(path.narrow, second) && is_good(second) && lasts(path.tcp, second)) {
      require(Check::state_with_small_mtu, reader, &write, {write.t, write.t2 + second});
    }
    const Seconds longest = bounds::link_intervals * reader.settings.interval;
    if (!path.tcp.touches(write.t, write.t2 + longest) && is_good(longest) &&
        &write == last_write(write.t2 + longest) && write.bytes <= bounds::small_map_bytes) {
      require(Check::tcp_is_blocked, reader, &write, {write.t, write.t2 + longest});
    }
    const bool uses_udp = self_.settings.datagrams && reader.settings.datagrams;
    if (uses_udp && lasts(path.lossy, second) && lasts(direct, second) &&
        lasts(connection.mutual, second) && lasts(path.tcp, second) &&
        !path.slow.touches(-forever, write.t2 + second) && reader.settings.polls &&
        is_sample(reader, write)) {
      delays.push_back(arrival(reader, write) - write.t2);
    }
  }

  // True if all changes that the reader lacks fit into a packet. Writes in quick succession share
  // their fate, so only the last one counts.
  [[nodiscard]] bool is_sample(const Process& reader, const Record& write) const {
    if (&write != last_write(write.t2 + bounds::same_sample)) return false;
    const Record* held = latest_at(records_of(reader.maps(), self_.name), write.t);
    if (satisfies(held, &write)) return false;  // the write has changed nothing
    std::uint64_t bytes = 0;
    for (const Record* earlier : writes_) {
      if (!satisfies(held, earlier)) bytes += earlier->details->change.value_or(earlier->bytes);
      if (earlier == &write) break;
    }
    return bytes <= bounds::small_map_bytes;
  }

  [[nodiscard]] Seconds arrival(const Process& reader, const Record& write) const {
    const Records& reads = records_of(reader.maps(), self_.name);
    const auto found =
        std::find_if(std::ranges::lower_bound(reads, write.t, {}, &Record::t), reads.end(),
                     [&](const Record* read) { return satisfies(read, &write); });
    return found == reads.end() ? forever : reader.earliest(**found);
  }

  const Model& model_;
  const Links& links_;
  const Process& self_;
  Report& report_;
  Records writes_;  // that succeeded
  std::set<std::uint64_t> generations_;
  bool replaces_map_ = false;
  bool clock_went_back_ = false;
};

}  // namespace

void check_convergence(const Model& model, Report& report) {
  const Links links{model};
  const bool too_lossy =
      !model.during([](const Fault& fault) { return fault.loss > bounds::highest_loss; }).empty();
  for (const Process& owner : model.processes()) {
    if (!owner.settings.multicast) continue;
    std::vector<Seconds> delays;
    Owner{model, links, owner, report}.check(delays);
    if (too_lossy || delays.size() < bounds::samples_for_median) continue;
    std::ranges::sort(delays);
    const Seconds median = delays[delays.size() / 2];
    const Obligation obligation{
        Check::state_under_loss, owner.id, owner.name, {owner.start->t, model.header().end}};
    report.require(median <= bounds::median_write_under_loss, obligation, [&] {
      return "wrote small changes under loss, whose median delay was " + text_of(median);
    });
  }
}

}  // namespace gossipod::sim::contract
