#include "base/state_editor.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "base/state_data.h"

namespace gossipod {
namespace {

// A chunk is searched linearly, so an entry weighs more than its bytes.
constexpr std::size_t chunk_weight = 4096;
std::size_t weight_of(const StateEntry& entry) { return packed_size(entry) + 32; }

// Collects consecutive entries and packs them into chunks of similar weight.
class ChunkPacker {
 public:
  explicit ChunkPacker(std::vector<StateChunk>& chunks) : chunks_{chunks} {}

  void add(const StateEntry& entry) {
    entries_.push_back(entry);
    weight_ += weight_of(entry);
  }
  // True if the entries should be joined with the next chunk.
  [[nodiscard]] bool is_small() const { return weight_ > 0 && weight_ < chunk_weight / 4; }

  void flush() {
    const std::size_t share = weight_ / (weight_ / chunk_weight + 1) + 1;
    for (std::span<const StateEntry> rest = entries_; !rest.empty();) {
      std::size_t count = 1;
      std::size_t weight = weight_of(rest.front());
      // A large value gets a chunk of its own, so that it is not copied with its neighbours.
      while (count < rest.size() && weight < share && weight_of(rest[count]) < chunk_weight) {
        weight += weight_of(rest[count++]);
      }
      pack(rest.first(count));
      rest = rest.subspan(count);
    }
    entries_.clear();
    weight_ = 0;
  }

 private:
  void pack(std::span<const StateEntry> entries) {
    std::size_t bytes = 0;
    for (const StateEntry& entry : entries) bytes += packed_size(entry);
    std::string chunk;
    chunk.reserve(bytes);
    for (const StateEntry& entry : entries) pack_entry(chunk, entry);
    chunks_.push_back(std::make_shared<const std::string>(std::move(chunk)));
  }

  std::vector<StateChunk>& chunks_;
  std::vector<StateEntry> entries_;
  std::size_t weight_ = 0;
};

}  // namespace

State StateEditor::apply(const State& state, Stamp stamp, std::span<const KeyChange> changes) {
  auto data = std::make_shared<State::Data>(State::Data{stamp, state.size(), state.bytes(), {}});
  std::span<const StateChunk> old;
  if (state.data_) old = state.data_->chunks;
  data->chunks.reserve(old.size());
  ChunkPacker packer{data->chunks};
  const auto take_change = [&] {
    const KeyChange change = changes.front();
    changes = changes.subspan(1);
    if (!change.value) return;
    packer.add({change.key, *change.value});
    ++data->size;
    data->bytes += change.key.size() + change.value->size();
  };

  for (std::size_t i = 0; i < old.size(); ++i) {
    const std::string& chunk = *old[i];
    const bool touched =
        !changes.empty() &&
        (i + 1 == old.size() || changes.front().key < unpack_entry(*old[i + 1], 0).key);
    if (!packer.is_small() || chunk.size() > chunk_weight) packer.flush();
    if (!touched && !packer.is_small()) {
      data->chunks.push_back(old[i]);
      continue;
    }
    for (std::size_t offset = 0; offset < chunk.size();) {
      const StateEntry entry = unpack_entry(chunk, offset);
      offset += packed_size(entry);
      while (!changes.empty() && changes.front().key < entry.key) take_change();
      if (changes.empty() || changes.front().key != entry.key) {
        packer.add(entry);
        continue;
      }
      --data->size;
      data->bytes -= entry.key.size() + entry.value.size();
    }
    while (!changes.empty() &&
           (i + 1 == old.size() || changes.front().key < unpack_entry(*old[i + 1], 0).key)) {
      take_change();
    }
  }
  while (!changes.empty()) take_change();
  packer.flush();

  State result;
  result.data_ = std::move(data);
  return result;
}

std::vector<StateDifference> StateEditor::compare(const StateRange& before,
                                                  const StateRange& after) {
  std::vector<StateDifference> differences;
  State::Iterator left = before.begin();
  State::Iterator right = after.begin();
  while (left != before.end() && right != after.end()) {
    const bool inner = left.chunk_ < before.end().chunk_ && right.chunk_ < after.end().chunk_;
    if (inner && left.offset_ == right.offset_ &&
        left.data_->chunks[left.chunk_] == right.data_->chunks[right.chunk_]) {
      left = {left.data_, left.chunk_ + 1};
      right = {right.data_, right.chunk_ + 1};
      continue;
    }
    const StateEntry old = *left;
    const StateEntry now = *right;
    if (old != now) {
      StateDifference& difference = differences.emplace_back();
      difference.key = std::min(old.key, now.key);
      if (old.key <= now.key) difference.before = old.value;
      if (now.key <= old.key) difference.after = now.value;
    }
    if (old.key <= now.key) ++left;
    if (now.key <= old.key) ++right;
  }
  for (; left != before.end(); ++left) {
    differences.push_back({std::string{(*left).key}, std::string{(*left).value}, std::nullopt});
  }
  for (; right != after.end(); ++right) {
    differences.push_back({std::string{(*right).key}, std::nullopt, std::string{(*right).value}});
  }
  return differences;
}

}  // namespace gossipod
