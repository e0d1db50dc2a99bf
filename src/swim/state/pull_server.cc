#include "swim/state/pull_server.h"

#include <utility>

#include "swim/state/records.h"

namespace gossipod::swim {

wire::PullResponse PullServer::respond(TimePoint now, const wire::PullRequest& request) {
  using Status = wire::PullResponse::Status;
  if (!budget_.allows(now)) return {.status = Status::busy};
  wire::PullResponse response{
      .status = request.digest == replicas_.digest() ? Status::same_digest : Status::other_digest};
  std::size_t bytes = 0;
  for (const wire::PullEntry& entry : request.entries) {
    const auto member = replicas_.table().find_live(entry.owner);
    auto record = member ? record_for(entry, replicas_[*member]) : std::nullopt;
    if (member && entry.owner == request.sender.name &&
        replicas_[*member].announced > entry.stamp) {
      // Of an earlier run, which the requester has to refute.
      record = {.owner = entry.owner, .stamp = replicas_[*member].announced};
    }
    if (record) {
      const std::size_t size = wire::encoded_size(*record);
      if (bytes + size > limits::state_response_bytes_max) break;
      bytes += size;
      response.records.push_back(*std::move(record));
    }
    if (member && entry.stamp == Stamp{} && replicas_[*member].support == Replica::Support::no) {
      response.stateless.push_back(response.covered);
    }
    ++response.covered;
  }
  budget_.spend(now, bytes);
  return response;
}

}  // namespace gossipod::swim
