#include <gossipod/state.h>

#include <algorithm>

#include "base/state_data.h"
#include "base/state_editor.h"

namespace gossipod::inline v0 {

StateEntry State::Iterator::operator*() const {
  return unpack_entry(*data_->chunks[chunk_], offset_);
}

State::Iterator& State::Iterator::operator++() {
  offset_ += packed_size(**this);
  if (offset_ == data_->chunks[chunk_]->size()) *this = {data_, chunk_ + 1};
  return *this;
}

Stamp State::stamp() const { return data_ ? data_->stamp : Stamp{}; }
std::size_t State::size() const { return data_ ? data_->size : 0; }
std::size_t State::bytes() const { return data_ ? data_->bytes : 0; }
State::Iterator State::end() const { return {data_.get(), data_ ? data_->chunks.size() : 0}; }

State::Iterator State::lower_bound(std::string_view key) const {
  if (empty()) return end();
  const auto first_key = [](const StateChunk& chunk) { return unpack_entry(*chunk, 0).key; };
  const auto& chunks = data_->chunks;
  const auto next = std::ranges::upper_bound(chunks.begin() + 1, chunks.end(), key, {}, first_key);
  Iterator found{data_.get(), static_cast<std::size_t>(next - chunks.begin()) - 1};
  while (found != end() && (*found).key < key) ++found;
  return found;
}

State::Iterator State::find(std::string_view key) const {
  const Iterator found = lower_bound(key);
  return found != end() && (*found).key == key ? found : end();
}

std::optional<std::string> State::get(std::string_view key) const {
  const Iterator found = find(key);
  if (found == end()) return std::nullopt;
  return std::string{(*found).value};
}

StateRange State::prefix(std::string_view start) const {
  // The smallest key that is greater than all keys with the prefix, if there is one.
  std::string limit{start};
  while (limit.ends_with('\xff')) limit.pop_back();
  if (!limit.empty()) limit.back() = static_cast<char>(limit.back() + 1);
  StateRange range;
  range.state_ = *this;
  range.begin_ = lower_bound(start);
  range.end_ = limit.empty() ? end() : lower_bound(limit);
  return range;
}

StateBatch& StateBatch::set(std::string_view key, std::string_view value) {
  changes_.insert_or_assign(std::string{key}, std::string{value});
  return *this;
}

StateBatch& StateBatch::erase(std::string_view key) {
  changes_.insert_or_assign(std::string{key}, std::nullopt);
  return *this;
}

StateBatch& StateBatch::clear() {
  changes_.clear();
  clears_ = true;
  return *this;
}

std::vector<StateDifference> StateChanged::differences(std::string_view prefix) const {
  return StateEditor::compare(before.value_or(State{}).prefix(prefix),
                              after.value_or(State{}).prefix(prefix));
}

}  // namespace gossipod::inline v0
