// Spans: a set of times, as sorted and disjoint intervals.
#pragma once

#include <vector>

#include "history.h"

namespace gossipod::sim::contract {

struct Span {
  Seconds begin = -forever;
  Seconds end = forever;  // excluded
  friend bool operator==(const Span&, const Span&) = default;
};

class Spans {
 public:
  Spans() = default;
  explicit Spans(std::vector<Span> spans);  // in any order; they may overlap or be empty
  Spans(Seconds begin, Seconds end) : Spans{std::vector<Span>{{begin, end}}} {}

  [[nodiscard]] Spans operator|(const Spans& other) const;
  [[nodiscard]] Spans operator&(const Spans& other) const;
  [[nodiscard]] Spans operator~() const;
  [[nodiscard]] Spans operator-(const Spans& other) const { return *this & ~other; }
  friend bool operator==(const Spans&, const Spans&) = default;

  // The first span that ends after `time`, or null.
  [[nodiscard]] const Span* next(Seconds time) const;
  // These two include both ends.
  [[nodiscard]] bool covers(Seconds from, Seconds to) const;
  [[nodiscard]] bool touches(Seconds from, Seconds to) const;
  // The end of the first uninterrupted period of `length` that begins between `from` and `latest`,
  // or `forever`.
  [[nodiscard]] Seconds after_period(Seconds length, Seconds from, Seconds latest = forever) const;
  // The beginning of the last such period that ends before `time`, or `-forever`.
  [[nodiscard]] Seconds before_period(Seconds length, Seconds time) const;

  [[nodiscard]] bool empty() const { return spans_.empty(); }
  [[nodiscard]] auto begin() const { return spans_.begin(); }
  [[nodiscard]] auto end() const { return spans_.end(); }

 private:
  std::vector<Span> spans_;
};

}  // namespace gossipod::sim::contract
