// ReceivedOrigin: a receiver's state for one session of another member.
#pragma once

#include <gossipod/swim/identity.h>

#include <cstdint>
#include <optional>
#include <string>

#include "swim/multicast/lost_frames.h"
#include "swim/multicast/received_session.h"
#include "swim/multicast/reorder_window.h"
#include "swim/multicast/repair_rounds.h"

namespace gossipod::swim {

struct ReceivedOrigin {
  ReceivedOrigin(std::uint64_t id, MessageIndex from, std::size_t& bytes)
      : session{id}, messages{from, bytes} {}

  // False if only other receivers have sent frames of this session.
  [[nodiscard]] bool was_heard() const { return origin_heard_at != TimePoint::min(); }
  // True if the session's number is known to identify the origin's name.
  [[nodiscard]] bool is_named() const { return complete_to.has_value(); }

  std::uint64_t session;
  ReceivedSession messages;
  Endpoint endpoint;
  std::string name;      // from its frames or its row after it has gone; may be empty
  IdentityRef member;    // null until it is in the member table
  TimePoint heard_at{};  // the last frame of the origin, or new message from a peer
  TimePoint origin_heard_at = TimePoint::min();
  TimePoint origin_progress_at = TimePoint::min();  // its last frame with something new
  // How far the origin's own frames have come. Gossip or a peer may have brought later messages.
  MessageIndex frames_end = 0;
  ReorderWindow reordering{};
  LostFrames lost_frames{};
  std::uint8_t lost_at_progress = 0;  // their count at origin_progress_at
  std::uint64_t counted_in = 0;  // the last period in which it counted as an active sender
  // The origin has reported that all members have the messages before this. It is unset for older
  // releases, which do not report that.
  std::optional<MessageIndex> complete_to;
  TimePoint complete_at = TimePoint::min();  // the last such report
  // Gaps that were given up before any frame of the origin. They may precede this process, so they
  // are reported only once a frame shows that it is owed messages before `unreported_end`.
  std::uint64_t unreported = 0;
  MessageIndex unreported_end = 0;
  // The last message to arrive from the origin that is older than this process.
  std::optional<wire::OldMessage> old;
  bool absent = false;  // the origin has left or died since its last frame

  // The schedule of PeerRepair.
  TimePoint offer_at = never;
  std::uint32_t offers_left = 0;  // rounds
  TimePoint follow_up_at = never;
  std::uint32_t inquiries = 0;  // since the origin's last frame
  std::uint32_t next_slot = 0;  // in the member table
  Endpoint repairing;           // the last member that asked for messages
  TimePoint resume_at = never;
  std::uint32_t resumes_left = 0;
  RepairRounds rounds{};
  Endpoint helped_by;          // the last peer that has sent something new
  std::uint8_t acks_owed = 0;  // to that peer
};

}  // namespace gossipod::swim
