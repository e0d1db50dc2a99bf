// Error and Result: what a caller could not have known and must look at.
//
// Three kinds of wrong, three answers: such a failure is a Result; bytes from a stranger are
// counted and dropped; our own mistake is an assertion. No exception crosses this library's border.
#pragma once

#include <gossipod/export.h>

#include <cstdint>
#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace gossipod::inline v0 {

// The numbers are stable: they may be logged, compared and stored. Never reuse one.
enum class Errc : std::uint16_t {
  invalid_config = 1,     // nothing was started
  invalid_address = 2,    // not "host", "host:port" or "[v6]:port"
  address_in_use = 3,     // nothing was started
  no_seed_answered = 4,   // join(): the node runs on, alone
  stopped = 5,            // the node no longer runs
  timed_out = 6,          // the time to wait is over; the operation may still complete
  unknown_member = 7,     // no live member has that name
  too_large = 8,          // nothing was sent or stored
  connection_failed = 9,  // could not connect, or the peer went away in the middle
  protocol = 10,          // the peer said something that makes no sense here
  remote = 11,            // the peer said why it refused
  vetoed = 12,            // a delegate of ours said no
  key_absent = 13,        // keyring: no such key
  key_in_use = 14,        // keyring: the primary key cannot be removed
  unsupported = 15,       // not on this kernel, or not in this build
  system = 16,            // the operating system refused; detail says why
  cancelled = 17,         // the caller gave up; what had begun may still complete
  unresolved = 18,        // a host name has no address, or nobody could tell
  busy = 19,              // this node sends too fast, or an overloaded peer hung up
  name_taken = 20,        // join(): somebody alive has our name at another address
  left = 21,              // we have said goodbye: start a new node to come back
};

struct Error {
  Errc code{};
  std::string field;   // which input: "ack_timeout", "--bind"; or empty
  std::string detail;  // for people: the value, and what is wrong with it
};

// "field: detail", for people.
[[nodiscard]] GOSSIPOD_EXPORT std::string to_string(const Error& error);
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Errc code);

// One line to stderr; returns 1, so that main() can `return report(error)`.
GOSSIPOD_EXPORT int report(const Error& error);

// Ends the program: says which error it was that nobody looked at; or that there was none.
[[noreturn]] GOSSIPOD_EXPORT void value_absent(const Error& error) noexcept;
[[noreturn]] GOSSIPOD_EXPORT void error_absent() noexcept;

// A T, or why there is none. Becomes std::expected when this project moves to C++23, and has its
// names. Looking at the one that is not there is a mistake of the caller's: it ends the program,
// which says the error.
template <class T>
class [[nodiscard]] Result {
  using Value = std::conditional_t<std::is_void_v<T>, std::monostate, T>;

  // Excludes conversions, which would turn the exit code of report() into a value.
  template <class F, class R = std::remove_cvref_t<std::invoke_result_t<F, const Error&>>>
  static constexpr bool recovers = std::is_same_v<R, Result> || std::is_same_v<R, Error>;

 public:
  using value_type = T;
  using error_type = Error;

  Result() requires std::is_void_v<T>
  = default;
  Result(Value value) : state_{std::in_place_index<0>, std::move(value)} {}
  Result(Error error) : state_{std::in_place_index<1>, std::move(error)} {}

  [[nodiscard]] bool has_value() const { return state_.index() == 0; }
  explicit operator bool() const { return has_value(); }

  [[nodiscard]] Value& value() & { return *checked(); }
  [[nodiscard]] const Value& value() const& { return *checked(); }
  [[nodiscard]] Value&& value() && { return std::move(*checked()); }
  [[nodiscard]] Value& operator*() & { return *checked(); }
  [[nodiscard]] const Value& operator*() const& { return *checked(); }
  [[nodiscard]] Value&& operator*() && { return std::move(*checked()); }
  [[nodiscard]] Value* operator->() { return checked(); }
  [[nodiscard]] const Value* operator->() const { return checked(); }

  template <class Other>
  [[nodiscard]] Value value_or(Other&& other) const& {
    return has_value() ? **this : static_cast<Value>(std::forward<Other>(other));
  }
  template <class Other>
  [[nodiscard]] Value value_or(Other&& other) && {
    return has_value() ? *std::move(*this) : static_cast<Value>(std::forward<Other>(other));
  }

  [[nodiscard]] const Error& error() const {
    const Error* const error = std::get_if<1>(&state_);
    if (error == nullptr) error_absent();
    return *error;
  }
  // Returns the error, or `other` if there is a value.
  [[nodiscard]] Error error_or(const Error& other) const { return has_value() ? other : error(); }

  // Returns f(value), which must be a Result, or else the error. For void, f has no parameter.
  template <class F>
  auto and_then(F&& f) & {
    return chain(*this, std::forward<F>(f));
  }
  template <class F>
  auto and_then(F&& f) const& {
    return chain(*this, std::forward<F>(f));
  }
  template <class F>
  auto and_then(F&& f) && {
    return chain(std::move(*this), std::forward<F>(f));
  }
  // Returns a Result that holds f(value), or else the error.
  template <class F>
  auto transform(F&& f) & {
    return map(*this, std::forward<F>(f));
  }
  template <class F>
  auto transform(F&& f) const& {
    return map(*this, std::forward<F>(f));
  }
  template <class F>
  auto transform(F&& f) && {
    return map(std::move(*this), std::forward<F>(f));
  }
  // Returns the value, or else f(error), which must be this type or an Error.
  template <class F>
  requires recovers<F> Result or_else(F&& f)
  const& {
    if (has_value()) return *this;
    return std::invoke(std::forward<F>(f), error());
  }
  template <class F>
  requires recovers<F> Result or_else(F&& f) && {
    if (has_value()) return std::move(*this);
    return std::invoke(std::forward<F>(f), error());
  }
  // Returns the value, or else the Error f(error).
  template <class F>
  Result transform_error(F&& f) const& {
    if (has_value()) return *this;
    return Error{std::invoke(std::forward<F>(f), error())};
  }
  template <class F>
  Result transform_error(F&& f) && {
    if (has_value()) return std::move(*this);
    return Error{std::invoke(std::forward<F>(f), error())};
  }

 private:
  template <class Self, class F>
  static decltype(auto) apply([[maybe_unused]] Self&& self, F&& f) {
    if constexpr (std::is_void_v<T>) {
      return std::invoke(std::forward<F>(f));
    } else {
      return std::invoke(std::forward<F>(f), *std::forward<Self>(self));
    }
  }
  template <class Self, class F>
  static auto chain(Self&& self, F&& f) {
    using Next = std::remove_cvref_t<decltype(apply(std::declval<Self>(), std::declval<F>()))>;
    if (!self) return Next{self.error()};
    return apply(std::forward<Self>(self), std::forward<F>(f));
  }
  template <class Self, class F>
  static auto map(Self&& self, F&& f) {
    using U = std::remove_cvref_t<decltype(apply(std::declval<Self>(), std::declval<F>()))>;
    if (!self) return Result<U>{self.error()};
    if constexpr (std::is_void_v<U>) {
      apply(std::forward<Self>(self), std::forward<F>(f));
      return Result<U>{};
    } else {
      return Result<U>{apply(std::forward<Self>(self), std::forward<F>(f))};
    }
  }

  [[nodiscard]] const Value* checked() const {
    const Value* const value = std::get_if<0>(&state_);
    if (value == nullptr) value_absent(error());
    return value;
  }
  [[nodiscard]] Value* checked() { return const_cast<Value*>(std::as_const(*this).checked()); }

  std::variant<Value, Error> state_;
};

}  // namespace gossipod::inline v0
