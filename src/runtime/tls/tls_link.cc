#include "runtime/tls/tls_link.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/reporter.h"
#include "base/source.h"
#include "runtime/tls/tls_session.h"

namespace gossipod::runtime {
namespace {

// A queue of streams that serves their source addresses in turn, so that the many
// streams of one source do not delay those of another.
class SourceQueue {
 public:
  [[nodiscard]] bool empty() const { return order_.empty(); }

  void push(const Endpoint& from, StreamId stream) {
    const auto [entry, is_new] = waiting_.try_emplace(source_of(from));
    entry->second.push_back(stream);
    if (is_new) order_.push_back(entry);
  }

  // The queue must not be empty.
  [[nodiscard]] StreamId pop() {
    const Waiting::iterator entry = order_.front();
    order_.pop_front();
    const StreamId stream = entry->second.front();
    entry->second.pop_front();
    if (entry->second.empty()) {
      waiting_.erase(entry);
    } else {
      order_.push_back(entry);
    }
    return stream;
  }

 private:
  using Waiting = std::map<Source, std::list<StreamId>>;

  Waiting waiting_;
  std::deque<Waiting::iterator> order_;
};

constexpr std::uint8_t tls_alert_record = 0x15;
constexpr std::uint8_t tls_handshake_record = 0x16;
constexpr std::array<std::uint8_t, 7> tls_decode_error{tls_alert_record, 3, 3, 0, 2, 2, 50};
constexpr std::size_t tls_record_bytes_max = 16 << 10;
// A large message is shared between streams, so each encrypts only so much of it at a time.
constexpr std::size_t tls_write_bytes = 64 << 10;
constexpr Duration tls_turn_time = std::chrono::milliseconds{limits::tls_turn_milliseconds};
constexpr Duration tls_review_gap = std::chrono::seconds{1};

struct TlsStream {
  enum class State : std::uint8_t { connecting, silent, handshake, open };

  TlsStream(StreamId stream, const Endpoint& other_end)
      : id{stream}, peer{other_end}, state{stream.incoming() ? State::silent : State::connecting} {}

  const StreamId id;
  const Endpoint peer;
  State state;
  std::optional<TlsSession> session;
  std::vector<std::uint8_t> input;  // waits for the next step of the handshake
  std::list<SharedBytes> unsent;
  std::size_t sent_of_first = 0;
  std::size_t unwritten = 0;  // encrypted, and not yet reported by the inner link
  bool has_input = false;     // ever
  bool has_plaintext = false;
  bool input_ended = false;
  bool is_queued = false;
  bool is_paused = false;  // by the sink
  bool is_held = false;    // paused until its input is processed
  bool is_broken = false;
  bool is_gone = false;
  bool owes_written = false;
  bool wants_finish = false;
  bool is_finished = false;
  bool reported_finish = false;
};

// The sink may end a stream from any call, so whoever calls it holds one of these.
using TlsStreamRef = std::shared_ptr<TlsStream>;

class OpenSslLink final : public TlsLink {
 public:
  OpenSslLink(Sink& sink, const Config& config, const TransportContext& context,
              TlsCredentialsRef credentials)
      : TlsLink{sink},
        opens_with_tls_{config.packet_transport == PacketTransport::tls},
        accepts_plaintext_{config.accepts(PacketTransport::udp) ||
                           config.accepts(PacketTransport::tcp)},
        host_{*context.host},
        reporter_{context.observer, context.counters},
        credentials_{std::move(credentials)} {}

  [[nodiscard]] Security security(StreamId id) const override {
    const TlsStreamRef stream = find(id);
    if (!stream || !stream->session) return Security::none;
    return stream->session->has_gossipod_peer() ? Security::gossipod : Security::other_peer;
  }

  void use(TlsCredentialsRef credentials) override {
    credentials_ = std::move(credentials);
    review();
  }

  [[nodiscard]] std::chrono::seconds time_to_expiry() const override {
    return std::max(credentials_->expires_at - wall_seconds(), std::chrono::seconds{0});
  }

  // --- Link

  void open(StreamId id, const Peer& to) override {
    if (opens_with_tls_) streams_[id.value()] = std::make_shared<TlsStream>(id, to.endpoint);
    link().open(id, to);
  }

  void write(StreamId id, SharedBytes bytes) override {
    const TlsStreamRef stream = find(id);
    if (!stream) return link().write(id, std::move(bytes));
    stream->owes_written = true;
    if (bytes && !bytes->empty()) stream->unsent.push_back(std::move(bytes));
    encrypt(*stream, tls_write_bytes);
    if (stream->state == TlsStream::State::open && stream->unwritten == 0) queue(*stream);
  }

  void finish(StreamId id) override {
    const TlsStreamRef stream = find(id);
    if (!stream) return link().finish(id);
    stream->wants_finish = true;
    encrypt(*stream, tls_write_bytes);
  }

  void close(StreamId id) override {
    if (const TlsStreamRef stream = find(id)) {
      stream->wants_finish = true;
      encrypt(*stream, SIZE_MAX);
      remove(*stream);
    }
    link().close(id);
  }

  void reset(StreamId id) override {
    if (const TlsStreamRef stream = find(id)) remove(*stream);
    link().reset(id);
  }

  void pause(StreamId id, bool paused) override {
    const TlsStreamRef stream = find(id);
    if (stream) stream->is_paused = paused;
    link().pause(id, paused || (stream && stream->is_held));
  }

  // --- Sink

  void on_stream_accepted(TimePoint now, StreamId id, const Endpoint& from) noexcept override {
    had_event_ = true;
    streams_[id.value()] = std::make_shared<TlsStream>(id, from);
    sink().on_stream_accepted(now, id, from);
  }

  void on_stream_opened(TimePoint now, StreamId id) noexcept override {
    had_event_ = true;
    if (const TlsStreamRef stream = find(id)) {
      stream->state = TlsStream::State::handshake;
      queue(*stream);
    }
    sink().on_stream_opened(now, id);
  }

  void on_stream_bytes(TimePoint now, StreamId id, Bytes bytes) noexcept override {
    had_event_ = true;
    const TlsStreamRef stream = find(id);
    if (!stream) return sink().on_stream_bytes(now, id, bytes);
    if (bytes.empty()) return;
    if (stream->state == TlsStream::State::open) return decrypt(now, *stream, bytes);
    const bool is_tls =
        bytes[0] == tls_handshake_record || (bytes[0] == tls_alert_record && !id.incoming());
    if (!std::exchange(stream->has_input, true) && !is_tls) {
      if (!id.incoming() || !accepts_plaintext_)
        return fail(now, *stream, "the peer does not use TLS");
      remove(*stream);
      return sink().on_stream_bytes(now, id, bytes);
    }
    stream->state = TlsStream::State::handshake;
    stream->input.insert(stream->input.end(), bytes.begin(), bytes.end());
    queue(*stream);
    if (stream->input.size() < tls_record_bytes_max) return;
    stream->is_held = true;
    link().pause(id, true);
  }

  void on_stream_written(TimePoint now, StreamId id) noexcept override {
    const TlsStreamRef stream = find(id);
    if (!stream) return sink().on_stream_written(now, id);
    stream->unwritten = 0;
    continue_writing(now, *stream);
  }

  // A crashed process sends no close_notify. Messages and frames state their lengths, so the end of
  // the connection alone cannot truncate one unnoticed.
  void on_stream_peer_finished(TimePoint now, StreamId id) noexcept override {
    had_event_ = true;
    const TlsStreamRef stream = find(id);
    if (!stream) return sink().on_stream_peer_finished(now, id);
    stream->input_ended = true;
    if (stream->state == TlsStream::State::handshake) return queue(*stream);
    report_finish(now, *stream);
  }

  void on_stream_closed(TimePoint now, StreamId id, const Error* why) noexcept override {
    if (end(now, id)) sink().on_stream_closed(now, id, why);
  }

  // Handshakes come last and have a budget, so that they delay no probe. By then the session has
  // also reset the connections that it does not admit.
  void on_turn(TimePoint now, bool drained) noexcept override {
    sink().on_turn(now, drained);
    if (now >= review_at_) {
      review_at_ = now + tls_review_gap;
      if (wall_seconds() > first_expiry_) review();
    }
    const bool is_idle = !std::exchange(had_event_, false);
    if (!has_work()) return;
    // Asio runs an iteration for each ready socket, so consecutive iterations share the budget.
    const TimePoint start = host_.read_clock();
    if (is_idle || start >= worked_until_ + tls_turn_time) budget_ = tls_turn_time;
    if (budget_ <= Duration{0}) return;
    link().send({});
    do {
      // New inbound handshakes, which anybody can start, get at most every second step.
      serves_new_ = !serves_new_;
      auto& queue = !new_inbound_.empty() && (serves_new_ || work_.empty()) ? new_inbound_ : work_;
      const TlsStreamRef stream = find(queue.pop());
      if (stream) step(now, *stream);
      worked_until_ = host_.read_clock();
    } while (has_work() && worked_until_ - start < budget_);
    budget_ -= worked_until_ - start;
  }

  [[nodiscard]] TimePoint next_deadline() const noexcept override {
    return has_work() ? TimePoint::min() : sink().next_deadline();
  }

 private:
  [[nodiscard]] TlsStreamRef find(StreamId id) const {
    const auto found = streams_.find(id.value());
    return found == streams_.end() ? nullptr : found->second;
  }

  void remove(TlsStream& stream) {
    stream.is_gone = true;
    streams_.erase(stream.id.value());
  }

  // --- Deferred work

  [[nodiscard]] bool has_work() const { return !work_.empty() || !new_inbound_.empty(); }

  void queue(TlsStream& stream) {
    if (std::exchange(stream.is_queued, true)) return;
    (stream.id.incoming() && !stream.session ? new_inbound_ : work_).push(stream.peer, stream.id);
  }

  void review() {
    const WallSeconds wall = wall_seconds();
    first_expiry_ = WallSeconds::max();
    for (const auto& [id, stream] : streams_) {
      if (stream->state != TlsStream::State::open || !stream->session) continue;
      first_expiry_ = std::min(first_expiry_, stream->session->expires_at());
      if (!stream->session->is_verified(credentials_, wall)) queue(*stream);
    }
  }

  void step(TimePoint now, TlsStream& stream) {
    stream.is_queued = false;
    if (stream.state == TlsStream::State::handshake) return shake_hands(now, stream);
    if (!stream.session) return;
    if (stream.is_broken) return fail(now, stream, stream.session->failure());
    if (verify(now, stream, *stream.session)) continue_writing(now, stream);
  }

  // Ends the stream if the peer's certificate is no longer valid.
  [[nodiscard]] bool verify(TimePoint now, TlsStream& stream, TlsSession& session) {
    if (session.is_verified(credentials_, wall_seconds()) || session.verify_again(credentials_)) {
      first_expiry_ = std::min(first_expiry_, session.expires_at());
      return true;
    }
    log(now, Fact::Level::info, stream,
        "closed an earlier connection, which a renewed certificate reopens: " + session.failure());
    abort(now, stream, {Errc::connection_failed, to_string(stream.peer), session.failure()});
    return false;
  }

  void shake_hands(TimePoint now, TlsStream& stream) {
    const TlsRole role = stream.id.incoming() ? TlsRole::server : TlsRole::client;
    TlsSession& session = stream.session
                              ? *stream.session
                              : stream.session.emplace(credentials_, bio_method_.get(), role);
    const std::vector<std::uint8_t> input = std::exchange(stream.input, {});
    if (std::exchange(stream.is_held, false)) link().pause(stream.id, stream.is_paused);
    Bytes rest = input;
    const TlsSession::Status status = session.handshake(rest);
    if (status == TlsSession::Status::failed) return fail(now, stream, session.failure());
    flush(stream, session);
    if (status == TlsSession::Status::needs_input) {
      if (stream.input_ended) give_up(now, stream);
      return;
    }
    reporter_.count(Counter::tls_handshakes);
    stream.state = TlsStream::State::open;
    if (!verify(now, stream, session)) return;  // the credentials have changed meanwhile
    continue_writing(now, stream);
    if (!stream.is_gone) decrypt(now, stream, rest);
    if (!stream.is_gone && stream.input_ended) report_finish(now, stream);
  }

  // --- Bytes

  void flush(TlsStream& stream, TlsSession& session) {
    if (session.output().empty()) return;
    stream.unwritten += session.output().size();
    link().write(stream.id,
                 std::make_shared<const LargeBytes>(std::exchange(session.output(), {})));
  }

  // Encrypts until about `most` bytes are unwritten.
  void encrypt(TlsStream& stream, std::size_t most) {
    const bool is_open = stream.state == TlsStream::State::open && !stream.is_broken;
    if (!is_open || !stream.session || stream.is_finished) return;
    TlsSession& session = *stream.session;
    while (!stream.unsent.empty() && stream.unwritten + session.output().size() < most) {
      const Bytes rest = Bytes{*stream.unsent.front()}.subspan(stream.sent_of_first);
      const Bytes piece = rest.first(std::min(rest.size(), tls_write_bytes));
      if (!session.write(piece)) {
        stream.is_broken = true;
        return queue(stream);
      }
      stream.sent_of_first = piece.size() < rest.size() ? stream.sent_of_first + piece.size() : 0;
      if (stream.sent_of_first == 0) stream.unsent.pop_front();
    }
    stream.is_finished = stream.wants_finish && stream.unsent.empty();
    if (stream.is_finished) session.shut_down();
    flush(stream, session);
    if (stream.is_finished) link().finish(stream.id);
  }

  void continue_writing(TimePoint now, TlsStream& stream) {
    encrypt(stream, tls_write_bytes);
    const bool is_written =
        stream.state == TlsStream::State::open && stream.unsent.empty() && stream.unwritten == 0;
    if (is_written && std::exchange(stream.owes_written, false)) {
      sink().on_stream_written(now, stream.id);
    }
  }

  void decrypt(TimePoint now, TlsStream& stream, Bytes bytes) {
    if (!stream.session) return;
    TlsSession& session = *stream.session;
    while (!stream.is_gone && !stream.reported_finish) {
      MutableBytes plaintext = plaintext_;
      const TlsSession::Status status = session.read(bytes, plaintext);
      if (status == TlsSession::Status::failed) return fail(now, stream, session.failure());
      if (status == TlsSession::Status::closed) return report_finish(now, stream);
      if (status == TlsSession::Status::needs_input) return;
      stream.has_plaintext = true;
      sink().on_stream_bytes(now, stream.id, plaintext);
    }
  }

  // --- The end of a stream

  void report_finish(TimePoint now, TlsStream& stream) {
    if (!std::exchange(stream.reported_finish, true))
      sink().on_stream_peer_finished(now, stream.id);
  }

  void log(TimePoint now, Fact::Level level, const TlsStream& stream, const std::string& reason) {
    const std::string peer = to_string(stream.peer);
    reporter_.tell_limited(now, level, Fact::Id::tls_failed, {{"peer", peer}, {"reason", reason}});
  }

  void abort(TimePoint now, TlsStream& stream, const Error& why) {
    remove(stream);
    link().reset(stream.id);
    sink().on_stream_closed(now, stream.id, &why);
  }

  // A client learns only from its first read that the server has rejected it.
  void fail(TimePoint now, TlsStream& stream, const std::string& reason) {
    if (!stream.has_plaintext) reporter_.count(Counter::tls_handshakes_failed);
    log(now, Fact::Level::warning, stream, reason);
    if (!stream.session) {  // the alert lets a member without TLS name the cause too
      link().write(stream.id, std::make_shared<const LargeBytes>(tls_decode_error.begin(),
                                                                 tls_decode_error.end()));
    } else if (!stream.is_finished) {
      flush(stream, *stream.session);
    }
    remove(stream);
    link().close(stream.id);
    const Error why{Errc::protocol, {}, "TLS failed: " + reason};
    sink().on_stream_closed(now, stream.id, &why);
  }

  // The connection has ended during the handshake. Members abandon connections that they no longer
  // need, and a crash resets them. So only a server that closes in silence is worth a warning.
  void give_up(TimePoint now, TlsStream& stream) {
    const std::string reason =
        "the peer closed the connection before the TLS handshake; it may not use TLS";
    if (!stream.id.incoming() && !stream.has_input && stream.input_ended) {
      reporter_.count(Counter::tls_handshakes_failed);
      log(now, Fact::Level::warning, stream, reason);
    }
    abort(now, stream, {Errc::connection_failed, to_string(stream.peer), reason});
  }

  // The inner link reports the end. Returns true if the sink has yet to learn of it.
  [[nodiscard]] bool end(TimePoint now, StreamId id) {
    had_event_ = true;
    const TlsStreamRef stream = find(id);
    if (!stream) return true;
    const bool is_in_handshake = stream->state == TlsStream::State::handshake;
    if (is_in_handshake && stream->session && !stream->input.empty()) {
      shake_hands(now, *stream);  // for an alert, or a message that came with the last step
    } else if (is_in_handshake && stream->input_ended) {
      give_up(now, *stream);
    }
    if (stream->is_gone) return false;
    remove(*stream);
    return true;
  }

  const bool opens_with_tls_;
  const bool accepts_plaintext_;
  TransportHost& host_;
  Reporter reporter_;
  TlsCredentialsRef credentials_;
  const OpenSslPointer<BIO_METHOD> bio_method_ = TlsSession::make_bio_method();
  std::map<std::uint32_t, TlsStreamRef> streams_;  // by StreamId; not those without TLS
  SourceQueue work_;
  SourceQueue new_inbound_;
  bool serves_new_ = true;
  bool had_event_ = false;  // from a socket, in this iteration
  Duration budget_ = tls_turn_time;
  TimePoint worked_until_ = TimePoint::min();
  TimePoint review_at_ = TimePoint::min();
  WallSeconds first_expiry_ = WallSeconds::max();  // no open stream's certificate expires earlier
  std::array<std::uint8_t, tls_record_bytes_max> plaintext_{};
};

}  // namespace

std::unique_ptr<TlsLink> TlsLink::make(Sink& sink, const Config& config,
                                       const TransportContext& context,
                                       TlsCredentialsRef credentials) {
  return std::make_unique<OpenSslLink>(sink, config, context, std::move(credentials));
}

}  // namespace gossipod::runtime
