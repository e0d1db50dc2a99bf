#include "app/agent/tag_keeper.h"

#include <utility>

#include "app/net/on_io.h"
#include "app/services/service_tag.h"
#include "serf/messages.h"

namespace gossipod::app::agent {

serf::Tags with_services(serf::Tags tags, const std::string& services) {
  if (!services.empty()) tags[std::string{services_tag}] = services;
  return tags;
}

TagKeeper::TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options,
                     serf::Tags fixed, const Settings& settings, std::string services)
    : io_{io},
      node_{node},
      protocol_{options.protocol},
      tags_{options.tags},
      fixed_{std::move(fixed)},
      configured_{settings.tags},
      store_{settings},
      services_{std::move(services)} {}

void TagKeeper::change(Change change) {
  constexpr std::size_t changes_max = 256;
  if (changes_.size() == changes_max) {
    return on_io(io_,
                 std::move(change.done))(Error{Errc::busy, "", "too many pending tag changes"});
  }
  changes_.push_back(std::move(change));
  if (changes_.size() == 1) start_change();
}

serf::Tags TagKeeper::tags_after(const Change& change) const {
  serf::Tags next = tags_;
  for (const std::string& name : change.remove) next.erase(name);
  for (const auto& [name, value] : change.set) next[name] = value;
  for (const auto& [name, value] : fixed_) next[name] = value;
  return next;
}

StoredTags TagKeeper::reconfigured(const serf::Tags& configured) const {
  StoredTags next = StoredTags{configured_, tags_}.reconfigured(configured);
  for (const auto& [name, value] : fixed_) next.tags[name] = value;
  return next;
}

void TagKeeper::set_services(std::string services, std::string longest,
                             SerfAsync::Done<void> done) {
  services_ = std::move(services);
  longest_services_ = std::move(longest);
  if (!done && with_services(tags_, services_) == gossiped_) return;
  if (!done) done = [](const Result<void>&) {};  // anti-entropy repairs a timeout
  gossip(on_io(io_, std::move(done)));
}

void TagKeeper::gossip(SerfAsync::Done<void> done) {
  gossiped_ = with_services(tags_, services_);
  SerfAsync::set_tags(node_, gossiped_, {}, std::move(done));
}

void TagKeeper::start_change() {
  const Change& change = changes_.front();
  const auto done = on_io<void>(io_, [this](const Result<void>& result) { finish_change(result); });
  const std::string reserved{services_tag};
  if (!longest_services_.empty() && change.set.contains(reserved)) {
    return done(
        Error{Errc::invalid_config, "",
              "the agent sets the tag " + reserved +
                  " itself; change its services in the config file, or use gossipod maint"});
  }
  const auto stored = store({configured_, tags_after(change)}, longest_services_);
  stored ? gossip(done) : done(stored);
}

void TagKeeper::finish_change(const Result<void>& result) {
  const auto done = std::move(changes_.front().done);
  changes_.pop_front();
  if (!changes_.empty()) start_change();
  done(result);
}

Result<void> TagKeeper::store(const StoredTags& next, const std::string& services) {
  // Tags that are too large must never reach the file, or the next start would fail.
  if (auto encoded = serf::encode_tags(with_services(next.tags, services), protocol_); !encoded) {
    Error error = encoded.error();
    if (!services.empty())
      error.detail += ", of which services take " + std::to_string(services.size());
    return error;
  }
  StoredTags stored = next;
  for (const auto& [name, value] : fixed_) stored.tags.erase(name);
  if (const auto written = store_.write(stored); !written) {
    return Error{Errc::system, "", "Failed to write tags file: " + to_string(written.error())};
  }
  tags_ = next.tags;
  configured_ = next.configured;
  return {};
}

}  // namespace gossipod::app::agent
