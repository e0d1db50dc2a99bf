#include "state_checker.h"

#include <algorithm>

namespace gossipod::sim {

WorldOptions StateChecker::watch(WorldOptions options) {
  options.on_start = [this](std::size_t member, const Config& config) {
    on_start(member, config.state);
  };
  options.on_state = [this](std::size_t reader, const swim::StateUpdate& update) {
    on_update(reader, update);
  };
  return options;
}

void StateChecker::on_start(std::size_t member, bool has_state) {
  processes_[member] = {};
  if (!has_state) return;
  processes_[member].life = lives_.size();
  lives_.push_back({.owner = member});
}

Result<Stamp> StateChecker::write(World& world, std::size_t owner, const StateBatch& batch) {
  Result<Stamp> stamp = world.update_state(owner, batch);
  const std::optional<std::size_t> life = processes_[owner].life;
  if (!stamp || !life) return stamp;
  std::vector<Model>& versions = lives_[*life].versions;
  Model model = batch.clears() ? Model{} : versions.back();
  for (const auto& [key, value] : batch.changes()) {
    if (value) {
      model[key] = *value;
    } else {
      model.erase(key);
    }
  }
  if (model != versions.back()) versions.push_back(std::move(model));
  if (stamp->version + 1 != versions.size() && !wrong_read_) {
    wrong_read_ = World::name_of(owner) + " wrote version " + std::to_string(stamp->version);
  }
  return stamp;
}

void StateChecker::on_update(std::size_t reader, const swim::StateUpdate& update) {
  const std::size_t owner = std::stoul(std::string{update.who->name().substr(1)});
  Process& process = processes_[reader];
  View& view = process.views[owner];
  view.present = update.map.has_value();
  if (!update.map) return;
  const Stamp stamp = update.map->stamp();
  const auto report = [&](std::optional<std::string>& violation, const char* what) {
    if (violation) return;
    violation = World::name_of(reader) + " read " + World::name_of(owner) + " at " +
                std::to_string(stamp.generation) + "." + std::to_string(stamp.version) + ", " +
                what;
  };
  if (stamp < view.highest) report(regression_, "after a higher stamp");
  view.highest = std::max(view.highest, stamp);
  if (update.member_state != MemberState::alive && update.member_state != MemberState::suspect) {
    report(wrong_read_, "although it is gone");
  }
  if (reader == owner && process.life)
    life_of_.try_emplace({owner, stamp.generation}, *process.life);

  const auto life = life_of_.find({owner, stamp.generation});
  if (life == life_of_.end() || stamp.version >= lives_[life->second].versions.size()) {
    return report(wrong_read_, "which was never written");
  }
  const auto same = [](const StateEntry& read, const Model::value_type& written) {
    return read.key == written.first && read.value == written.second;
  };
  if (!std::ranges::equal(*update.map, lives_[life->second].versions[stamp.version], same)) {
    report(wrong_read_, "with other content than was written");
  }
}

bool StateChecker::is_current(std::size_t reader, std::size_t owner) const {
  const auto view_of = [&](std::size_t member) {
    const auto& views = processes_.at(member).views;
    const auto found = views.find(owner);
    return found == views.end() ? View{} : found->second;
  };
  const View view = view_of(reader);
  const std::optional<std::size_t> life = processes_.at(owner).life;
  if (!life) return !view.present;
  return view.present && view.highest == view_of(owner).highest &&
         view.highest.version + 1 == lives_[*life].versions.size();
}

}  // namespace gossipod::sim
