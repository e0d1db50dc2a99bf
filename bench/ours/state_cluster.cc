#include "state_cluster.h"

#include <algorithm>
#include <cstdlib>
#include <memory>

#include "figures.h"

namespace gossipod::bench {
namespace {

std::string state_key(std::size_t index) {
  std::string digits = std::to_string(index);
  if (digits.size() < 4) digits.insert(0, 4 - digits.size(), '0');
  return "key-" + digits;
}

// The inverse of name_of().
std::size_t number_of_node(const std::string& name) {
  return std::strtoul(name.c_str() + name.find('-') + 1, nullptr, 10);
}

}  // namespace

class StateCluster::Handler final : public EventHandler {
 public:
  Handler(StateCluster& cluster, std::size_t node)
      : cluster_{cluster}, node_{node}, watch_{cluster.members().watch().handler_of(node)} {}

  void on_event(const Event& event) override {
    if (event.kind == Event::Kind::state_changed && event.state.after) {
      cluster_.deliveries_.on_read(node_, number_of_node(event.state.member),
                                   event.state.after->stamp());
    } else if (event.kind == Event::Kind::suspect || event.kind == Event::Kind::dead) {
      cluster_.on_suspicion(event.member);
      watch_->on_event(event);
    }
  }

 private:
  StateCluster& cluster_;
  std::size_t node_;
  std::shared_ptr<EventHandler> watch_;
};

StateCluster::StateCluster(const Options& options, std::size_t nodes, std::size_t keys)
    : nodes_{nodes}, keys_{keys}, deliveries_{nodes}, cluster_{options} {}

void StateCluster::start_node() {
  const std::size_t node = cluster_.size();
  cluster_.start_node(std::make_shared<Handler>(*this, node));
  if (keys_ == 0) return;
  StateBatch batch;
  for (std::size_t key = 0; key < keys_; ++key) batch.set(state_key(key), random_value());
  const auto stamp = cluster_.node(node).update_state(batch);
  if (!stamp) give_up("failed", to_string(stamp.error()));
}

void StateCluster::join(std::size_t first) {
  const Joins joins = cluster_.join(first, cluster_.size(), cluster_.size());
  if (joins.failed > 0) give_up("failed", joins.why);
}

void StateCluster::write(std::size_t owner, bool timed) {
  Gossipod& node = cluster_.node(owner);
  const auto map = node.state(name_of(owner));
  if (!map) return;
  Stamp next = map->stamp();
  ++next.version;
  const std::string value = random_value();
  deliveries_.on_write(owner, next, timed);
  const auto stamp = node.set_state(state_key(next.version % keys_), value);
  if (!stamp && node.is_running()) give_up("failed", to_string(stamp.error()));
}

void StateCluster::kill(std::size_t node) {
  {
    const std::scoped_lock lock{mutex_};
    killed_.insert(name_of(node));
  }
  cluster_.kill(node);
}

bool StateCluster::has_everything(std::size_t reader) {
  const Gossipod& node = cluster_.node(reader);
  if (node.members().size() < nodes_) return false;
  if (keys_ == 0) return true;
  for (std::size_t owner = 0; owner < nodes_; ++owner) {
    const std::string name = name_of(owner);
    const auto copy = node.state(name);
    const auto original = cluster_.node(owner).state(name);
    if (!copy || !original || copy->stamp() != original->stamp()) return false;
  }
  return true;
}

double StateCluster::payload_bytes() const {
  return static_cast<double>(nodes_ * keys_ * (state_key(0).size() + value_bytes));
}

std::size_t StateCluster::false_suspicions() const {
  const std::scoped_lock lock{mutex_};
  return false_suspicions_.size();
}

void StateCluster::on_suspicion(const Member& member) {
  const std::scoped_lock lock{mutex_};
  if (!killed_.contains(member.name)) false_suspicions_.emplace(member.name, member.incarnation);
}

std::string StateCluster::random_value() {
  std::uniform_int_distribution<int> printable{' ', '~'};
  std::string value(value_bytes, ' ');
  std::ranges::generate(value, [&] { return static_cast<char>(printable(random_)); });
  return value;
}

}  // namespace gossipod::bench
