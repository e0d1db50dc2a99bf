#include "app/agent/config/json_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <format>
#include <nlohmann/json.hpp>
#include <sstream>
#include <system_error>
#include <utility>

#include "app/agent/config/problems.h"
#include "app/text/text.h"
#include "base/key_text.h"
#include "base/text.h"
#include "runtime/posix/read_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t json_bytes_max = 1 << 20;
constexpr std::size_t json_depth_max = 32;  // Consul's files have about ten levels

// The parser's reason, without the text that it quotes from the file.
std::string_view syntax_problem(const nlohmann::ordered_json::exception& error) {
  constexpr int number_overflow = 406;
  if (error.id == number_overflow) return "the number is too large";
  std::string_view message = error.what();
  message.remove_prefix(message.find('-') + 1);  // its own position and context
  return trimmed(message.substr(0, message.find("; last read")));
}

class JsonReader final : public nlohmann::ordered_json::json_sax_t {
 public:
  JsonReader(std::string text, const std::string& path)
      : text_{std::move(text)}, stream_{text_}, path_{path} {}

  Result<JsonValue> read() {
    if (trimmed(text_).empty()) {
      return decoding_error(path_, 1, "the file is empty; fill it, restore it or remove it");
    }
    if (const auto zero = text_.find('\0'); zero != std::string::npos) {
      return decoding_error(path_, line_at(zero),
                            "a zero byte; save the file as UTF-8, or restore it from a copy");
    }
    if (!nlohmann::ordered_json::sax_parse(stream_, this)) return error_;
    return std::move(top_.items.front());
  }

  bool null() override { return add({}); }
  bool boolean(bool on) override { return add({.kind = Kind::boolean, .number = on ? 1.0 : 0.0}); }
  bool number_integer(number_integer_t n) override {
    return number_float(static_cast<double>(n), {});
  }
  bool number_unsigned(number_unsigned_t n) override {
    return number_float(static_cast<double>(n), {});
  }
  bool number_float(double n, const std::string&) override {
    return add({.kind = Kind::number, .number = n});
  }
  bool string(std::string& text) override { return add({.kind = Kind::string, .text = text}); }
  bool binary(binary_t&) override { return false; }  // not part of textual JSON
  bool key(std::string& text) override {
    key_ = text;
    return true;
  }
  bool start_object(std::size_t) override { return enter(Kind::object); }
  bool start_array(std::size_t) override { return enter(Kind::list); }
  bool end_object() override { return end_array(); }
  bool end_array() override {
    open_.pop_back();
    return true;
  }

  bool parse_error(std::size_t end, const std::string&,
                   const nlohmann::ordered_json::exception& error) override {
    const std::string_view before =
        std::string_view{text_}.substr(0, std::clamp<std::size_t>(end, 1, text_.size()) - 1);
    error_ = {
        Errc::invalid_config, "",
        std::format("Error decoding '{}': line {}, column {}: {}. JSON has straight double "
                    "quotes, no comments and no trailing commas",
                    path_, line_at(before.size()),
                    width_of(before.substr(before.rfind('\n') + 1)) + 1, syntax_problem(error))};
    return false;
  }

 private:
  using Kind = JsonValue::Kind;

  // Offsets must not decrease between calls.
  std::size_t line_at(std::size_t offset) {
    for (; counted_ < offset; ++counted_) line_ += text_[counted_] == '\n' ? 1 : 0;
    return line_;
  }

  bool add(JsonValue value) {
    const std::streamoff taken = stream_.rdbuf()->pubseekoff(0, std::ios::cur, std::ios::in);
    value.line = line_at(static_cast<std::size_t>(taken) - 1);
    value.key = std::exchange(key_, {});
    open_.back()->items.push_back(std::move(value));
    return true;
  }

  bool enter(Kind kind) {
    add({.kind = kind});
    open_.push_back(&open_.back()->items.back());
    if (open_.size() <= json_depth_max) return true;
    error_ =
        decoding_error(path_, line_, "nested too deeply; look for brackets that are not closed");
    return false;
  }

  std::string text_;
  std::istringstream stream_;  // gives the parser's position
  const std::string& path_;
  JsonValue top_;
  std::vector<JsonValue*> open_{&top_};
  std::string key_;
  std::size_t counted_ = 0;
  std::size_t line_ = 1;
  Error error_;
};

}  // namespace

const JsonValue* json_member(const JsonValue& object, std::string_view key, JsonValue::Kind kind) {
  const auto item = std::ranges::find(object.items, key, &JsonValue::key);
  return item != object.items.end() && item->kind == kind ? &*item : nullptr;
}

Result<void> check_format(const JsonValue& file, int format, const std::string& path) {
  const JsonValue* version = json_member(file, "version", JsonValue::Kind::number);
  if (version == nullptr)
    return decoding_error(path, file.line, "expected an object with 'version'");
  if (version->number == format) return {};
  return decoding_error(path, version->line, "this version of the file needs a newer gossipod");
}

Result<JsonValue> parse_json(std::string_view bytes, const std::string& path) {
  auto text = plain_text(bytes);
  if (!text) return decoding_error(path, 1, text.error().detail);
  return JsonReader{*std::move(text), path}.read();
}

Result<JsonValue> read_json(const std::string& path) {
  const auto bytes = read_small_file(path);
  if (!bytes) return bytes.error();
  return parse_json(*bytes, path);
}

Result<std::string> read_small_file(const std::string& path) {
  // Opening a pipe must not block until it has a writer.
  const runtime::Fd file{open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)};
  if (!file || fcntl(file.get(), F_SETFL, 0) != 0) return reading_error(path, errno);
  auto bytes = runtime::read_file(file.get(), json_bytes_max);
  if (bytes) return bytes;
  return Error{
      bytes.error().code, "",
      std::format("Error reading '{}': {}; is it the right file?", path, bytes.error().detail)};
}

Result<std::string> read_secret_file(const std::string& path) {
  constexpr std::size_t secret_bytes_min = 16;
  const bool path_like =
      path.size() < secret_bytes_min || path.contains('/') || std::ranges::count(path, '.') == 1;
  if ((path_like && !key_from_text(path)) || access(path.c_str(), F_OK) == 0)
    return read_small_file(path);
  return Error{Errc::system, "",
               "Error reading the key or token file: No such file; give its path, not its content"};
}

Result<serf::Tags> tags_of(const JsonValue& object, const std::string& path) {
  using Kind = JsonValue::Kind;
  if (object.kind != Kind::object && object.kind != Kind::null) {
    return decoding_error(path, object.line, R"(tags must be an object such as {"role": "web"})");
  }
  serf::Tags tags;
  Problems problems;
  for (const JsonValue& tag : object.items) {
    if (tag.kind != Kind::string && tag.kind != Kind::null) {
      problems.add(decoding_error(
          path, tag.line,
          std::format("the tag '{}' must be a string; put it in double quotes", tag.key)));
    }
    tags[tag.key] = tag.text;
  }
  if (!problems.empty()) return problems.error();
  return tags;
}

std::string json_text(const serf::Tags& tags) {
  return nlohmann::ordered_json(tags).dump(2, ' ', false,
                                           nlohmann::ordered_json::error_handler_t::replace);
}

Error reading_error(const std::string& path, int error_number) {
  return {
      Errc::system, "",
      std::format("Error reading '{}': {}; {}", path, std::generic_category().message(error_number),
                  error_number == EACCES ? "let the agent's user read it" : "check the path")};
}

Error decoding_error(const std::string& path, std::size_t line, std::string_view what) {
  return {Errc::invalid_config, "",
          std::format("Error decoding '{}': line {}: {}", path, line, what)};
}

}  // namespace gossipod::app::agent
