#include "run_cache.h"

#include <cmath>
#include <cstdint>
#include <iterator>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace gossipod::sim::experiments {
namespace {

using Json = nlohmann::json;

// Identifies the build by the FNV-1a hash of the running executable.
std::string build_id() {
  std::ifstream program{"/proc/self/exe", std::ios::binary};
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325u;
  for (auto byte = std::istreambuf_iterator<char>{program};
       byte != std::istreambuf_iterator<char>{}; ++byte) {
    hash = (hash ^ static_cast<unsigned char>(*byte)) * 0x100'0000'01b3u;
  }
  return "build " + std::to_string(hash);
}

Json to_json(const Outcome& outcome) {
  // JSON has no infinity.
  const Json least = std::isfinite(outcome.members_min) ? Json(outcome.members_min) : Json(nullptr);
  return {outcome.runs,
          outcome.first,
          outcome.all,
          outcome.datagrams,
          outcome.undetected,
          outcome.removed,
          outcome.removed_by_healthy,
          outcome.suspected,
          outcome.removed_by_blocked,
          outcome.changes,
          outcome.watched,
          outcome.left_dead,
          least,
          outcome.packets,
          outcome.bytes,
          outcome.member_seconds};
}

Outcome from_json(const Json& json) {
  Outcome outcome;
  outcome.runs = json.at(0);
  outcome.first = json.at(1).get<std::vector<double>>();
  outcome.all = json.at(2).get<std::vector<double>>();
  outcome.datagrams = json.at(3).get<std::vector<double>>();
  outcome.undetected = json.at(4);
  outcome.removed = json.at(5);
  outcome.removed_by_healthy = json.at(6);
  outcome.suspected = json.at(7);
  outcome.removed_by_blocked = json.at(8).get<std::map<std::size_t, std::uint64_t>>();
  outcome.changes = json.at(9);
  outcome.watched = json.at(10);
  outcome.left_dead = json.at(11);
  outcome.members_min =
      json.at(12).is_null() ? std::numeric_limits<double>::infinity() : json.at(12).get<double>();
  outcome.packets = json.at(13);
  outcome.bytes = json.at(14);
  outcome.member_seconds = json.at(15);
  return outcome;
}

}  // namespace

RunCache::RunCache(const std::string& file) {
  if (file.empty()) return;
  const std::string id = build_id();
  std::ifstream in{file, std::ios::binary};
  std::string line;
  const bool same_build = std::getline(in, line) && line == id;
  while (same_build && std::getline(in, line)) {
    const Json run = Json::parse(line, nullptr, false);
    if (run.is_discarded()) continue;  // truncated by an interruption
    runs_.insert_or_assign(run.at(0).get<std::string>(), from_json(run.at(1)));
  }
  out_.open(file, std::ios::binary | (same_build ? std::ios::app : std::ios::trunc));
  out_ << (same_build ? "" : id) << '\n' << std::flush;
}

std::optional<Outcome> RunCache::find(const std::string& run) const {
  const auto found = runs_.find(run);
  return found == runs_.end() ? std::nullopt : std::optional{found->second};
}

void RunCache::add(const std::string& run, const Outcome& outcome) {
  const std::scoped_lock lock{mutex_};
  if (out_.is_open()) out_ << Json{run, to_json(outcome)}.dump() << '\n' << std::flush;
}

}  // namespace gossipod::sim::experiments
