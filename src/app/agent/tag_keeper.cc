#include "app/agent/tag_keeper.h"

#include <utility>

#include "app/agent/config/state_files.h"
#include "app/net/on_io.h"
#include "serf/messages.h"

namespace gossipod::app::agent {

TagKeeper::TagKeeper(asio::io_context& io, Serf& node, const serf::Options& options,
                     serf::Tags fixed, std::string file)
    : io_{io},
      node_{node},
      protocol_{options.protocol},
      tags_{options.tags},
      fixed_{std::move(fixed)},
      file_{std::move(file)} {}

void TagKeeper::change(Change change) {
  constexpr std::size_t changes_max = 256;
  if (changes_.size() == changes_max) {
    return on_io(io_,
                 std::move(change.done))(Error{Errc::busy, "", "too many pending tag changes"});
  }
  changes_.push_back(std::move(change));
  if (changes_.size() == 1) start_change();
}

void TagKeeper::start_change() {
  serf::Tags next = tags_;
  for (const std::string& name : changes_.front().remove) next.erase(name);
  for (const auto& [name, value] : changes_.front().set) next[name] = value;
  for (const auto& [name, value] : fixed_) next[name] = value;

  const auto done = on_io<void>(io_, [this](const Result<void>& result) { finish_change(result); });
  // Tags that are too large must never reach the file, or the next start would fail.
  if (const auto encoded = serf::encode_tags(next, protocol_); !encoded)
    return done(encoded.error());
  if (const auto stored = store(next); !stored) return done(stored);
  SerfAsync::set_tags(node_, next, {}, done);
}

void TagKeeper::finish_change(const Result<void>& result) {
  const auto done = std::move(changes_.front().done);
  changes_.pop_front();
  if (!changes_.empty()) start_change();
  done(result);
}

Result<void> TagKeeper::store(const serf::Tags& tags) {
  serf::Tags stored = tags;
  for (const auto& [name, value] : fixed_) stored.erase(name);
  if (const auto written = file_.empty() ? Result<void>{} : write_tags_file(file_, stored);
      !written) {
    return Error{Errc::system, "", "Failed to write tags file: " + to_string(written.error())};
  }
  tags_ = tags;
  return {};
}

}  // namespace gossipod::app::agent
