#include "app/text/secrets.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/key_text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

constexpr std::string_view hidden_mark = "<hidden>";
// A zero byte separates the arguments of a program.
constexpr std::string_view quotation_ends{"\"'\n\0", 4};
constexpr std::string_view shell_word_ends{" \t\"'\n\0", 6};
constexpr std::string_view url_ends{" \t\n\0", 4};
constexpr auto secret_name_endings = std::to_array<std::string_view>(
    {"password", "passwd", "-pass", "-pwd", "secret", "token", "-auth", "authorization", "cookie",
     "apikey", "api-key", "access-key", "secret-key"});

std::string_view take_before_any(std::string_view& rest, std::string_view ends) {
  const std::string_view taken = rest.substr(0, rest.find_first_of(ends));
  rest.remove_prefix(taken.size());
  return taken;
}

// Takes letters, digits and `marks`, or else one other byte.
std::string_view take_run(std::string_view& rest, std::string_view marks) {
  const auto* const end = std::ranges::find_if(rest, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) == 0 && !marks.contains(c);
  });
  const std::string_view run{rest.begin(), std::max(end, rest.begin() + 1)};
  rest.remove_prefix(run.size());
  return run;
}

std::string hide_base64_keys(std::string_view rest) {
  std::string shown;
  while (!rest.empty()) {
    const std::string_view run = take_run(rest, "+/");
    const std::string_view padded{run.data(), run.size() + (rest.starts_with("==") ? 2 : 1)};
    const bool is_key = rest.starts_with('=') && key_from_text(padded, KeySyntax::base64);
    if (is_key) rest.remove_prefix(padded.size() - run.size());
    shown += is_key ? hidden_mark : run;
  }
  return shown;
}

std::string hide_url_secrets(std::string_view rest) {
  constexpr auto none = std::string::npos;
  std::string shown;
  while (!rest.empty()) {
    std::string word{take_before_any(rest, shell_word_ends)};
    if (word.find("://") !=
        none) {  // it may contain quotes, but the closing ones are not part of it
      const std::string_view more = rest.substr(0, rest.find_first_of(url_ends));
      const std::size_t size = more.find_last_not_of("\"':;,.)]") + 1;
      word += more.substr(0, size);
      rest.remove_prefix(size);
    }
    const std::size_t scheme = word.find("://"), at = word.rfind('@');
    if (scheme != none) {
      const std::size_t host = scheme + 3, query = word.find('?', host);
      if (query != none) word.replace(query + 1, none, hidden_mark);
      // If the @ follows the ?, either may be part of a secret.
      if (at != none && at > host) word.replace(host, at < query ? at - host : none, hidden_mark);
    } else if (at != none && word.find(':') < at && word.find_first_of("/=") > at) {
      word.replace(0, at, hidden_mark);
    }
    shown += word;
    if (!rest.empty()) shown += take_run(rest, "");
  }
  return shown;
}

bool is_secret_name(std::string_view given) {
  std::string name = lower_case(given);
  std::ranges::replace(name, '_', '-');
  return name == "pass" || std::ranges::any_of(secret_name_endings, [&](std::string_view ending) {
           return name.ends_with(ending);
         });
}

// Skips a shell word, or the rest of a program's argument.
void skip_secret_value(std::string_view& rest) {
  if (rest.starts_with('"') || rest.starts_with('\'')) {
    const std::string ends{rest.front(), '\0'};
    do {
      rest.remove_prefix(1);
    } while (take_before_any(rest, ends).ends_with('\\') && rest.starts_with('"'));
    if (rest.starts_with(ends.front())) rest.remove_prefix(1);
  } else {
    take_before_any(rest, rest.ends_with('\0') ? std::string_view{"\0", 1} : shell_word_ends);
  }
}

// The length of what separates a flag from its value. The log has escaped tabs and line breaks.
std::size_t gap_size(std::string_view text) {
  constexpr auto gaps = std::to_array<std::string_view>({" ", "\t", "\\\n", R"(\x09)", R"(\\x0a)"});
  if (text.starts_with('\0')) return 1;
  for (std::size_t size = 0;;) {
    const auto* const gap = std::ranges::find_if(
        gaps, [&](std::string_view each) { return text.substr(size).starts_with(each); });
    if (gap == gaps.end()) return size;
    size += gap->size();
  }
}

// Such as --user or -fsu.
bool is_curl_user_flag(std::string_view name) {
  return name == "--user" ||
         (name.starts_with('-') && !name.starts_with("--") && name.ends_with('u'));
}

std::string hide_named_secrets(std::string_view rest) {
  std::string shown;
  std::string_view short_flag;  // the password flag of the program that was named last
  while (!rest.empty()) {
    const std::string_view name = take_run(rest, "-_");
    if (name == "curl") short_flag = "-u";
    if (name == "redis-cli") short_flag = "-a";
    if (name.starts_with("mysql") || name.starts_with("mariadb")) short_flag = "-p";
    const bool is_short = !short_flag.empty() && name.starts_with(short_flag);
    const std::size_t gap = gap_size(rest);
    const std::string_view value = rest.substr(gap);
    const bool spaced = gap > 0;
    if (is_short && (name != short_flag || !spaced)) {
      shown.append(short_flag).append(hidden_mark);
      skip_secret_value(rest);
      continue;
    }
    shown += name;
    const bool secret =
        is_short || is_secret_name(name) || (short_flag == "-u" && is_curl_user_flag(name));
    if (!secret || rest.size() < 2) continue;
    const bool is_flag = name.starts_with('-');
    if (rest.starts_with('=') ||
        (is_flag && spaced && !value.starts_with('-') && !value.starts_with('('))) {
      shown.append(rest.substr(0, spaced ? gap : 1)).append(hidden_mark);
      rest.remove_prefix(spaced ? gap : 1);
      skip_secret_value(rest);
    } else if (const std::size_t start = shown.size() - name.size();
               rest.starts_with(':') && (rest[1] < '0' || rest[1] > '9') && start > 0 &&
               quotation_ends.contains(shown[start - 1])) {
      // A quoted header, but not a service such as 'user-auth:8080'.
      shown.append(": ").append(hidden_mark);
      take_before_any(rest, quotation_ends);
    }
  }
  return shown;
}

}  // namespace

std::string without_secrets(std::string_view text) {
  return hide_named_secrets(hide_url_secrets(hide_base64_keys(text)));
}

std::vector<std::string> without_secrets(std::span<const std::string> args) {
  std::string line;
  for (const std::string& arg : args) line.append(arg).push_back('\0');
  line = without_secrets(line);
  std::vector<std::string> shown;
  for (std::string_view rest = line; !rest.empty();) shown.emplace_back(take_until(rest, '\0'));
  return shown;
}

}  // namespace gossipod::app
