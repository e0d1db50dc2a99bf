// StateChecker: checks every map that a member of a World shows against a model of its owner's
// writes. The model is a plain std::map, and shares no code with the library.
#pragma once

#include <gossipod/state.h>
#include <gossipod/swim/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "world.h"

namespace gossipod::sim {

class StateChecker {
 public:
  // Adds the hooks through which the checker follows the world. It must outlive the world.
  [[nodiscard]] WorldOptions watch(WorldOptions options);
  // Writes on a running member, and in the model if that succeeds.
  Result<Stamp> write(World& world, std::size_t owner, const StateBatch& batch);
  // True if the reader shows the owner's newest map, or none if the owner has none.
  [[nodiscard]] bool is_current(std::size_t reader, std::size_t owner) const;

  // The first violation of each invariant, or nothing.
  [[nodiscard]] const std::optional<std::string>& wrong_read() const { return wrong_read_; }
  [[nodiscard]] const std::optional<std::string>& regression() const { return regression_; }

  void on_start(std::size_t member, bool has_state);
  void on_update(std::size_t reader, const swim::StateUpdate& update);

 private:
  using Model = std::map<std::string, std::string>;
  struct Life {
    std::size_t owner = 0;
    std::vector<Model> versions{1};
  };
  struct View {
    Stamp highest{};
    bool present = false;
  };
  struct Process {
    std::optional<std::size_t> life;    // nullopt: it runs without replicated state
    std::map<std::size_t, View> views;  // by owner
  };

  std::vector<Life> lives_;
  std::map<std::pair<std::size_t, std::uint64_t>, std::size_t> life_of_;  // by owner and generation
  std::map<std::size_t, Process> processes_;                              // by member
  std::optional<std::string> wrong_read_;
  std::optional<std::string> regression_;
};

}  // namespace gossipod::sim
