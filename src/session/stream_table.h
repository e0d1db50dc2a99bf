// StreamTable: all streams of one node: what came in, what the machine opened, what each waits for
// and until when. It turns the machine's orders into the link's, and what the link tells into what
// the machine is told.
//
//   accepted   reading ─ message ─► known ─ write, finish ─► closing ─ written ─► gone
//                 └─ cannot be unwrapped ─ error reply ─────────┘
//   dialed     connecting ─ opened ─► known, reading ─ message, finish ─► (closing) ─► gone
//
// The machine knows a dialed stream from its order on, an accepted one from its message on. What it
// knows it is told the end of, once: after `finish` when everything is written, before it as an
// error. Of what it resets it hears no more.
//
// When there are too many, in all or of one source, or no descriptors for more, a newcomer takes
// the place of one that has not said anything whole yet, or else of one that does not read what it
// is answered. Streams that are kept open in silence have their own bounds, with the machine.
//
// Bounds: number of accepted streams, the bytes they hold, and those on their way to them, in all
// and per source; a deadline for every phase. Threads: the session's.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/error.h>
#include <gossipod/session/session.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/reporter.h"
#include "base/source.h"
#include "base/spare_buffers.h"
#include "envelope/envelope.h"
#include "session/budget.h"
#include "session/sources.h"
#include "session/stream_input.h"
#include "session/stream_output.h"
#include "swim/common/fifo.h"

namespace gossipod::session {

// Charges bytes that many streams share once, for as long as any stream holds them. A peer that
// asks for the full state after each change gets new bytes each time, and may read none of them.
class SharedCharges {
 public:
  explicit SharedCharges(Budget& budget) : budget_{budget} {}

  // One more holds it; false: the budget does not allow it. Each hold is let go once, by somebody
  // who has the object until then.
  [[nodiscard]] bool hold(const SharedBytes& bytes) {
    Held& held = held_.try_emplace(bytes.get(), budget_).first->second;
    if (held.holders == 0 && !held.charge.set(bytes->size())) {
      held_.erase(bytes.get());
      return false;
    }
    ++held.holders;
    return true;
  }
  void let_go(const SharedBytes& bytes) {
    const auto held = held_.find(bytes.get());
    GOSSIPOD_ASSERT(held != held_.end());
    if (--held->second.holders == 0) held_.erase(held);
  }

 private:
  struct Held {
    explicit Held(Budget& budget) : charge{budget} {}
    Charge charge;
    std::size_t holders = 0;
  };
  Budget& budget_;
  std::map<const void*, Held> held_;
};

class StreamTable {
 public:
  StreamTable(envelope::Envelope& envelope, Reporter& reporter, Entropy* entropy,
              const Config& config)
      : envelope_{envelope},
        reporter_{reporter},
        output_{envelope, entropy, config.compression},
        timeout_{config.stream_timeout},
        sources_{config} {}

  // --- Inputs, from the link
  [[nodiscard]] StreamNews accepted(TimePoint now, StreamId id, const Endpoint& from);
  [[nodiscard]] StreamNews opened(TimePoint now, StreamId id);
  [[nodiscard]] StreamNews arrived(TimePoint now, StreamId id, Bytes bytes);
  [[nodiscard]] StreamNews written(TimePoint now, StreamId id);
  [[nodiscard]] StreamNews peer_finished(TimePoint now, StreamId id);
  [[nodiscard]] StreamNews closed(TimePoint now, StreamId id, const Error* why);
  // Gives up one stream whose time is over; none: no more. Its news may be none.
  [[nodiscard]] std::optional<StreamNews> expire(TimePoint now);
  // There is no descriptor for one more that waits to be accepted.
  [[nodiscard]] StreamNews make_room(TimePoint now);
  void release(StreamId id);  // the message that was told is done with

  // --- Input, from the machine; output, for the link
  [[nodiscard]] StreamNews order(TimePoint now, const swim::StreamOrder& order);
  [[nodiscard]] std::optional<LinkOrder> poll();

  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::size_t size() const { return streams_.size(); }
  [[nodiscard]] std::size_t unheard() const { return unheard_; }

 private:
  // What the accepted streams of one source have together.
  struct Share {
    explicit Share(Budget& whole) : bytes{limits::streams_buffered_per_source_max, &whole} {}
    Budget bytes;
    Budget written{limits::streams_written_per_source_max};
    SharedCharges unwritten{written};
    std::size_t streams = 0;  // but for those that are kept
    std::size_t kept = 0;
  };
  struct Stream {
    Stream(StreamId stream, const Endpoint& to_or_from, envelope::Envelope& envelope,
           Budget& budget, SpareBuffers& spares)
        : id{stream},
          peer{to_or_from},
          input{std::make_unique<StreamInput>(stream.incoming(), envelope, budget, &spares)} {}

    StreamId id;
    Endpoint peer;
    TimePoint deadline = never;
    TimePoint latest = never;            // dialed: for everything
    std::unique_ptr<StreamInput> input;  // none: its message was taken
    Share* share = nullptr;              // accepted: of its source
    std::vector<SharedBytes> unwritten;  // charged until the link has written everything
    bool connecting = false;
    bool peer_down = false;  // dialed: no response is expected
    bool greeted = false;    // a label is not, or no longer, to be sent
    bool one_way = false;    // it carries a user message, which gets no response
    bool known = false;      // to the machine
    bool reading = true;     // its message is still to come
    bool writing = false;    // the link has not written everything yet
    bool finishing = false;  // to be closed when it is written
    bool keeping = false;    // to be kept open in silence when it is written
    bool kept = false;       // it is
  };
  using Streams = std::map<std::uint32_t, Stream>;

  [[nodiscard]] Stream* find(StreamId id);
  [[nodiscard]] StreamNews read(TimePoint now, Stream& stream, Bytes bytes, bool last);
  // For a tenth of the time that it has, to speak or to read: whoever is there and not overloaded
  // has done something by then.
  [[nodiscard]] bool kept_us_waiting(const Stream& stream, TimePoint now) const {
    return stream.deadline - now <= timeout_ - timeout_ / 10;
  }
  // Whose place a newcomer gets; null: nobody's. `newcomers_share`: of its own source. `only`: if
  // that one is full.
  [[nodiscard]] Stream* slowest(TimePoint now, std::size_t newcomers_share, const Share* only);
  StreamNews replace(TimePoint now, Stream& stream, Counter reason);
  StreamNews turn_away(TimePoint now, StreamId id, const Endpoint& from, Counter reason);
  void open(TimePoint now, const swim::StreamOrder& order);
  // Why not, if so.
  [[nodiscard]] std::optional<Counter> write(TimePoint now, Stream& stream,
                                             const SharedBytes& message);
  [[nodiscard]] std::optional<Counter> hold(Stream& stream, const SharedBytes& bytes);
  void let_go(Stream& stream);
  void reply_error(TimePoint now, Stream& stream, std::string_view text);
  [[nodiscard]] StreamNews end(Stream& stream);
  StreamNews retire(Stream& stream, std::optional<Error> why = {});  // erases it
  void keep(Stream& stream);
  [[nodiscard]] StreamNews give_up(TimePoint now, Stream& stream, Counter reason, Error why,
                                   std::string_view detail = {});
  void drop(TimePoint now, const Endpoint& from, Counter reason, std::string_view detail = {},
            Fact::Level level = Fact::Level::warning);
  void hand_over(Stream& stream, SharedBytes bytes);
  void push(LinkOrder::Kind kind, StreamId id) { orders_.push({.kind = kind, .stream = id}); }
  [[nodiscard]] TimePoint earliest_stream_deadline() const;
  void set_deadline(Stream& stream, TimePoint deadline);
  void stop_reading(Stream& stream);
  void erase(Stream& stream);

  envelope::Envelope& envelope_;
  Reporter& reporter_;
  StreamOutput output_;
  Duration timeout_;
  Budget budget_{limits::streams_buffered_max};
  Budget written_{limits::streams_written_max};
  SharedCharges unwritten_{written_};
  std::map<Source, Share> shares_;  // outlives the streams, which charge it
  SpareBuffers spares_;
  TimePoint last_message_at_{};
  Streams streams_;
  std::size_t accepted_ = 0;
  std::size_t unheard_ = 0;  // of these, those whose message is still to come
  swim::Fifo<LinkOrder, 0> orders_;
  // The earliest deadline; looked for again only when the stream that had it changes.
  mutable TimePoint earliest_ = never;
  mutable bool earliest_known_ = true;
  Sources sources_;
};

}  // namespace gossipod::session
