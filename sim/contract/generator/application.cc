#include "application.h"

#include <gossipod/async.h>

#include <algorithm>
#include <charconv>
#include <cstring>
#include <functional>

namespace gossipod::sim::contract {
namespace {

constexpr std::size_t largest_event = 9216;

// The id, and then bytes that depend on it. They do not compress, so a datagram keeps its size.
std::string payload_of(std::uint64_t id, std::size_t bytes) {
  std::string payload = std::to_string(id) + " ";
  std::size_t filled = payload.size();
  payload.resize(std::max(bytes, filled));
  for (std::uint64_t word = id; filled < payload.size(); filled += sizeof word) {
    word = word * 6364136223846793005U + 1442695040888963407U;
    std::memcpy(&payload[filled], &word, std::min(sizeof word, payload.size() - filled));
  }
  return payload;
}

template <class Map>
std::string digest_of(const Map& map) {
  std::uint64_t digest = 0;
  for (const auto& [key, value] : map) {
    for (const std::string_view text : {std::string_view{key}, std::string_view{value}}) {
      digest = digest * 1099511628211U + std::hash<std::string_view>{}(text);
    }
  }
  return map.empty() ? "" : std::to_string(digest);
}

Status status_of(MemberState state) {
  if (state == MemberState::dead) return Status::dead;
  return state == MemberState::left ? Status::left : Status::alive;
}

class Logger final : public Observer {
 public:
  Logger(const Stage& stage, Text id) : stage_{stage}, id_{id} {}
  [[nodiscard]] Fact::Level level() const noexcept override {
    return stage_.log ? Fact::Level::trace : Fact::Level::error;
  }
  void on_log_record(const Fact& fact) noexcept override {
    if (!stage_.log) return;
    stage_.log(std::to_string(seconds_of(stage_.now())) + " " + std::string{id_} + " " +
               to_string(fact));
  }

 private:
  const Stage& stage_;
  Text id_;
};

Config config_of(const Setup& setup) {
  Config config = *ConfigBuilder{}
                       .with_name(setup.name)
                       .with_bind(Network::address_of(setup.host))
                       .with_network_type(setup.profile)
                       .with_memberlist_detector(!setup.multicast)
                       .with_final_probes(setup.multicast)
                       .with_eager_gossip(setup.multicast)
                       .with_state(setup.state)
                       .with_compression(setup.compression)
                       .with_packet_bytes(setup.packet_bytes)
                       .with_event_queue_bytes(setup.queue_bytes)
                       .with_broadcast_bandwidth(setup.bandwidth)
                       .with_packet_transport(setup.transport)
                       .with_accept_transports(setup.accepts_both ? "udp, tcp" : "")
                       .build();
  if (setup.advertised_host) config.advertise = Network::endpoint_of(*setup.advertised_host);
  // It then declines packet connections but keeps its TCP pings.
  config.skip_inbound_label_check = !setup.fallback;
  if (setup.encrypted) config.keys = {std::vector<std::uint8_t>(16, 7)};
  return config;
}

}  // namespace

Application::Application(Stage& stage, const Setup& setup, const std::string& id)
    : stage_{stage}, setup_{setup}, id_{stage.history.intern(id)} {
  ProcessLoop::Hooks hooks{
      .turn =
          [this](Duration longest) {
            // Other blocking calls take no time, and must not be interrupted
            // by the schedule.
            if (is_blocked_ && running_) return stage_.step(longest);
            stage_.network.loop().turn(longest);
          },
      .on_turn =
          [this] {
            if (!std::exchange(has_turned_, true)) stage_.after_turn([this] { observe(); });
          },
      .fits =
          [this](const TxDatagram& datagram) { return stage_.network.fits(setup_.host, datagram); },
      .destination = std::bind_front(&Network::destination_of, &stage.network),
      .source = std::bind_front(&Network::apparent_source, &stage.network),
      .stream_source = std::bind_front(&Network::stream_source, &stage.network, setup.host)};
  loop_ = std::make_shared<ProcessLoop>(stage.network.loop(), std::chrono::years{50} + setup.clock,
                                        std::move(hooks));
  const Config config = config_of(setup);
  Parts parts;
  parts.loop = loop_;
  parts.observer = std::make_shared<Logger>(stage, id_);
  const serf::Options options{.tags = {{"name", setup.name}},
                              .user_event_size_limit = largest_event};
  record_details(Type::start, setup.name).settings = {
      .addr = stage.history.intern(Network::address_of(setup.host)),
      .serf = setup.serf,
      .multicast = setup.multicast,
      .state = setup.state,
      .polls = true,
      .datagrams = setup.transport == PacketTransport::udp,
      .fallback = setup.fallback,
      .queue_bytes = setup.queue_bytes,
      .bandwidth = setup.bandwidth,
      .interval = seconds_of(config.probing_interval),
      .leave_delay = seconds_of(options.leave_propagate_delay),
      .clock = seconds_of(setup.clock)};
  if (setup.serf) {
    serf_.emplace(*Serf::start(config, options, nullptr, parts));
  } else {
    plain_.emplace(*Gossipod::start(config, parts));
  }
  observe();
}

// --- Records

Record& Application::record(Type type) {
  const Seconds now = seconds_of(stage_.now());
  return stage_.history.records.emplace_back(Record{.type = type, .t = now, .t2 = now, .p = id_});
}

Details& Application::record_details(Type type, Text name) {
  const auto details = std::make_shared<Details>();
  Record& added = record(type);
  added.name = stage_.history.intern(name);
  added.details = details;
  return *details;
}

std::size_t Application::begin_call(Type type, std::shared_ptr<const Details> details) {
  Record& call = record(type);
  call.result = "unknown";
  call.details = std::move(details);
  return stage_.history.records.size() - 1;
}

template <class T>
void Application::end_call(std::size_t call, const Result<T>& result) {
  Record& entry = stage_.history.records[call];
  entry.t2 = seconds_of(stage_.now());
  if (running_) entry.result = result ? "ok" : to_string(result.error().code);
}

// --- Calls

std::stop_token Application::cancel_after(Duration timeout) {
  std::stop_source source;
  stage_.after(timeout, [source]() mutable { source.request_stop(); });
  return source.get_token();
}

void Application::join(const std::vector<std::size_t>& hosts, bool replay,
                       const Stage::Action& then) {
  if (!can_call()) return;
  std::vector<std::string> seeds(hosts.size());
  std::ranges::transform(hosts, seeds.begin(), Network::address_of);
  const std::size_t call =
      begin_call(Type::join, std::make_shared<Details>(Details{.replay = replay && serf_}));
  const auto done = [this, call, then](const Result<JoinReport>& result) {
    end_call(call, result);
    if (result && then) stage_.after({}, then);
  };
  if (serf_) {
    SerfAsync::join(*serf_, seeds, {}, replay ? serf::Replay::yes : serf::Replay::no, done);
  } else {
    Async::join(*plain_, seeds, {}, done);
  }
}

// Only the blocking call has a timeout. It runs the rest of the schedule while it waits, so a
// second one would delay its return, and is made asynchronously.
void Application::leave(Duration timeout, const Stage::Action& then) {
  if (!can_call()) return;
  const auto details = std::make_shared<Details>();
  const std::size_t call = begin_call(Type::leave, details);
  stage_.history.records[call].timeout = seconds_of(timeout);
  const auto done = [this, call, details, then](const Result<void>& result) {
    end_call(call, result);
    if (!result) details->reason = stage_.history.intern(result.error().detail);
    stage_.after({}, then);
  };
  if (stage_.in_blocking_call) {
    if (serf_) return SerfAsync::leave(*serf_, cancel_after(timeout), done);
    return Async::leave(*plain_, cancel_after(timeout), done);
  }
  block([&] { done(serf_ ? serf_->leave(timeout) : plain_->leave(timeout)); });
}

void Application::block(const Stage::Action& call) {
  stage_.in_blocking_call = is_blocked_ = true;
  call();
  stage_.in_blocking_call = is_blocked_ = false;
}

// The history shows only its effect on the member lists.
void Application::remove(const std::string& member) {
  if (!can_call() || stage_.in_blocking_call) return;
  block([&] { static_cast<void>(node().remove(member)); });
  observe();
}

void Application::send(const Burst& burst) {
  if (!can_call()) return;
  std::shared_ptr<Details> details;
  if (serf_ && !burst.only_to.empty()) {
    details = std::make_shared<Details>();
    details->to.emplace();
    for (const std::string& name : burst.only_to)
      details->to->push_back(stage_.history.intern(name));
  }
  for (std::size_t i = 0; i < burst.count; ++i) send_one(burst, details);
}

void Application::send_one(const Burst& burst, const std::shared_ptr<const Details>& details) {
  const std::size_t call = begin_call(Type::send, details);
  Record& entry = stage_.history.records[call];
  entry.id = stage_.next_message++;
  const std::string payload = payload_of(entry.id, burst.bytes);
  entry.bytes = payload.size();
  const auto done = [this, call](const auto& result) { end_call(call, result); };
  if (serf_ && burst.query_timeout > Duration{0}) {
    entry.kind = Kind::query;
    entry.timeout = seconds_of(burst.query_timeout);
    serf::QueryOptions options{.timeout = burst.query_timeout};
    std::string pattern;
    for (const std::string& name : burst.only_to) pattern += (pattern.empty() ? "" : "|") + name;
    if (burst.filters_by_tag && !pattern.empty()) {
      options.tags["name"] = "^(" + pattern + ")$";
    } else {
      options.nodes = burst.only_to;
    }
    return SerfAsync::query(*serf_, "q", payload, options, {}, done);
  }
  entry.kind = serf_ ? Kind::event : Kind::broadcast;
  entry.wait = seconds_of(burst.wait);
  if (burst.wait == Duration{0}) {
    if (serf_) return SerfAsync::event(*serf_, "e", payload, false, {}, done);
    return Async::broadcast(*plain_, payload, {}, done);
  }
  if (serf_) return SerfAsync::event_within(*serf_, "e", payload, false, burst.wait, {}, done);
  Async::broadcast_within(*plain_, payload, burst.wait, {}, done);
}

void Application::write(const StateBatch& batch) {
  if (!can_call() || !setup_.state) return;
  auto map = batch.clears() ? decltype(map_){} : map_;
  std::uint64_t change = 0;
  for (const auto& [key, value] : batch.changes()) {
    change += key.size() + value.value_or("").size();
    if (value) {
      map[key] = *value;
    } else {
      map.erase(key);
    }
  }
  const auto details = std::make_shared<Details>();
  details->digest = stage_.history.intern(digest_of(map));
  details->change = change;
  const std::size_t call = begin_call(Type::write, details);
  for (const auto& [key, value] : map)
    stage_.history.records[call].bytes += key.size() + value.size();
  map_ = std::move(map);
  Async::update_state(node(), batch, {}, [this, call, details](const Result<Stamp>& stamp) {
    end_call(call, stamp);
    if (stamp) details->stamp = *stamp;
  });
}

void Application::sync_state(Duration timeout) {
  if (!can_call() || !setup_.state) return;
  const auto details = std::make_shared<Details>();
  const std::size_t call = begin_call(Type::sync_state, details);
  Async::sync_state(node(), cancel_after(timeout),
                    [this, call, details](const Result<void>& result) {
                      stage_.after_turn([this, call, details, result] {
                        end_call(call, result);
                        for (const auto& [name, map] : node().states()) {
                          details->maps[stage_.history.intern(name)] = map.stamp();
                        }
                      });
                    });
}

// --- Faults

void Application::pause(Duration span) {
  if (!can_call()) return;
  paused_until_ = stage_.now() + span;
  stage_.network.loop().stall(Network::endpoint_of(setup_.host), span);
  record(Type::pause);
  Record& resume = record(Type::resume);
  resume.t = resume.t2 = seconds_of(paused_until_);
}

void Application::stop_reading(Duration span) {
  if (!running_ || !std::exchange(reading_, false)) return;
  record(Type::stop_reading);
  stage_.after(span, [this] {
    reading_ = true;
    if (running_) record(Type::resume_reading);
    observe();
  });
}

void Application::end(Ending how) {
  if (!running_) return;
  observe();
  running_ = false;
  record(Type::stop);
  const Endpoint endpoint = Network::endpoint_of(setup_.host);
  if (how == Ending::kill) stage_.network.loop().kill(endpoint);
  if (how == Ending::lost_host) stage_.network.loop().lose_host(endpoint);
  if (serf_) return serf_->stop();
  plain_->stop();
}

// --- Observations

void Application::observe() {
  has_turned_ = false;
  if (!can_call()) return;
  const std::size_t before = stage_.history.records.size();
  poll_members();
  if (reading_) read_events();
  if (setup_.state && (!reading_ || stage_.history.records.size() != before)) poll_maps();
  if (node().isolated() != isolated_) {
    isolated_ = !isolated_;
    record(isolated_ ? Type::isolated : Type::reconnected);
  }
}

void Application::read_events() {
  if (serf_) {
    while (const auto event = serf_->next_event()) on_event(*event);
  } else {
    while (const auto event = plain_->next_event()) on_event(*event);
  }
}

void Application::on_event(const Event& event) {
  const auto member = [&](Status status) {
    record_details(Type::member, event.member.name);
    stage_.history.records.back().status = status;
  };
  switch (event.kind) {
    case Event::Kind::join:
      return member(Status::alive);
    case Event::Kind::leave:
      return member(Status::left);
    case Event::Kind::dead:
      return member(Status::dead);
    case Event::Kind::message:
      return on_message(event.data, forever);
    case Event::Kind::missed:
      record_details(Type::missed, event.from.port == 0 ? "" : to_string(event.from));
      stage_.history.records.back().count = event.missed;
      return;
    case Event::Kind::state_changed:
      return on_state(event.state);
    default:
      return;
  }
}

void Application::on_event(const serf::Event& event) {
  const auto members = [&](Status status) {
    for (const serf::Member& member : event.members) {
      record_details(Type::member, member.name);
      stage_.history.records.back().status = status;
    }
  };
  switch (event.kind) {
    case serf::Event::Kind::member_join:
      return members(Status::alive);
    case serf::Event::Kind::member_leave:
      return members(Status::left);
    case serf::Event::Kind::member_failed:
      return members(Status::dead);
    case serf::Event::Kind::member_reap:
      return members(Status::gone);
    case serf::Event::Kind::user:
    case serf::Event::Kind::query:
      return on_message(event.payload, stage_.network.time_of(event.at));
    case serf::Event::Kind::missed:
      record_details(Type::missed, event.from);
      stage_.history.records.back().count = event.missed;
      return;
    case serf::Event::Kind::state_changed:
      return on_state(event.state);
    default:
      return;
  }
}

void Application::on_message(std::string_view payload, Seconds queued) {
  std::uint64_t id = 0;
  std::from_chars(payload.data(), payload.data() + payload.size(), id);
  Record& delivery = record(Type::deliver);
  delivery.id = payload == payload_of(id, payload.size()) ? id : 0;
  delivery.queued = queued;
}

void Application::describe(const std::optional<State>& map, Details& details) {
  if (!map) return;
  details.stamp = map->stamp();
  details.digest = stage_.history.intern(digest_of(*map));
}

void Application::on_state(const StateChanged& change) {
  Details& details = record_details(Type::state, change.member);
  if (change.before) details.before = change.before->stamp();
  describe(change.after, details);
}

// The Serf layer lists a member as left that was removed before SWIM declared it dead.
bool Application::is_removed_in_serf(Text name) const {
  return serf_ && std::ranges::any_of(serf_->members(), [&](const serf::Member& member) {
           return member.name == name && member.status == serf::Status::left;
         });
}

void Application::poll_members() {
  const Members members = node().members();
  if (std::exchange(epoch_, members.epoch()) == members.epoch()) return;
  for (const MemberEntry& member : members.everyone()) {
    if (member.name() != setup_.name && !listed_.contains(member.name())) {
      listed_[stage_.history.intern(member.name())] = Status::gone;
    }
  }
  for (auto& [name, previous] : listed_) {
    const MemberEntry* member = members.find(name);
    Status status = member != nullptr ? status_of(member->state()) : Status::gone;
    if (status == Status::dead && is_removed_in_serf(name)) status = Status::left;
    if (std::exchange(previous, status) == status) continue;
    Record& change = record(Type::lists);
    change.name = name;
    change.status = status;
  }
}

void Application::poll_maps() {
  const States maps = node().states();
  std::erase_if(held_, [&](const auto& entry) {
    if (maps.contains(entry.first)) return false;
    record_details(Type::holds, entry.first);
    return true;
  });
  for (const auto& [name, map] : maps) {
    const auto previous = held_.find(name);
    if (previous != held_.end() && previous->second == map.stamp()) continue;
    held_[stage_.history.intern(name)] = map.stamp();
    describe(map, record_details(Type::holds, name));
  }
}

}  // namespace gossipod::sim::contract
