#include "app/agent/catalog/target_file.h"

#include <unistd.h>

#include <filesystem>
#include <format>

#include "app/agent/catalog/targets.h"
#include "app/net/on_io.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {

Result<void> TargetFile::check(const Settings& settings) {
  const std::string& path = settings.sd_file;
  if (path.empty()) return {};
  const auto invalid = [&](std::string_view why) {
    return settings.complaint("sd_file", std::format("Invalid sd_file '{}': {}", path, why));
  };
  if (!path.ends_with(".json")) return invalid("Prometheus requires a name that ends in .json");
  const std::string folder = path.substr(0, path.rfind('/') + 1) + ".";
  if (::access(path.c_str(), W_OK) != 0 && ::access(folder.c_str(), W_OK | X_OK) != 0)
    return invalid("it or its directory must exist and be writable");
  std::error_code ignored;
  const auto status = std::filesystem::status(path, ignored);
  if (exists(status) && !is_regular_file(status)) return invalid("not a regular file");
  return {};
}

// Waits before writing, so that a mass failure counts as isolation before the file changes.
void TargetFile::on_change() {
  if (context_.settings.sd_file.empty()) return;
  changed_ = true;
  if (!std::exchange(busy_, true)) call_after(timer_, std::chrono::seconds{1}, [this] { write(); });
}

void TargetFile::write() {
  changed_ = busy_ = false;
  const View& view = context_.directory.view();
  if (view.isolated || view.in_doubt || context_.leaving) return;
  const auto port = static_cast<std::uint16_t>(context_.settings.sd_port);
  std::string json = targets(context_.directory, context_.catalog.role_tags(), {}, port).json;
  const std::size_t hash = std::hash<std::string>{}(json);
  if (std::exchange(written_, hash) == hash) return;
  busy_ = true;
  // Write on the agent's thread, so that HTTP and DNS responses never wait for the disk.
  context_.on_agent([&path = context_.settings.sd_file, json = std::move(json),
                     done = on_io<void>(context_.io, [this](const auto& how) {
                       on_written(how);
                     })] { done(runtime::replace_file(path, json, 0644)); });
}

void TargetFile::on_written(const Result<void>& outcome) {
  busy_ = false;
  if (!outcome) {
    if (!failing_) context_.warn("agent: Failed to write sd_file " + to_string(outcome.error()));
    written_.reset();
  }
  failing_ = !outcome;
  if (changed_ || failing_) on_change();
}

}  // namespace gossipod::app::agent
