#include "spans.h"

#include <algorithm>

namespace gossipod::sim::contract {

Spans::Spans(std::vector<Span> spans) {
  std::ranges::sort(spans, {}, &Span::begin);
  for (const Span& span : spans) {
    if (span.begin >= span.end) continue;
    if (!spans_.empty() && span.begin <= spans_.back().end) {
      spans_.back().end = std::max(spans_.back().end, span.end);
    } else {
      spans_.push_back(span);
    }
  }
}

Spans Spans::operator|(const Spans& other) const {
  std::vector<Span> both = spans_;
  both.insert(both.end(), other.begin(), other.end());
  return Spans{std::move(both)};
}

Spans Spans::operator&(const Spans& other) const {
  Spans result;
  auto a = begin();
  auto b = other.begin();
  while (a != end() && b != other.end()) {
    const Span common{std::max(a->begin, b->begin), std::min(a->end, b->end)};
    if (common.begin < common.end) result.spans_.push_back(common);
    ++(a->end < b->end ? a : b);
  }
  return result;
}

Spans Spans::operator~() const {
  Spans result;
  Seconds from = -forever;
  for (const Span& span : spans_) {
    if (from < span.begin) result.spans_.push_back({from, span.begin});
    from = span.end;
  }
  if (from < forever) result.spans_.push_back({from, forever});
  return result;
}

const Span* Spans::next(Seconds time) const {
  const auto found = std::ranges::upper_bound(spans_, time, {}, &Span::end);
  return found == end() ? nullptr : &*found;
}

bool Spans::covers(Seconds from, Seconds to) const {
  const Span* span = next(to);
  return span != nullptr && span->begin <= from;
}

bool Spans::touches(Seconds from, Seconds to) const {
  const Span* span = next(from);
  return span != nullptr && span->begin <= to;
}

Seconds Spans::after_period(Seconds length, Seconds from, Seconds latest) const {
  for (auto span = std::ranges::upper_bound(spans_, from, {}, &Span::end); span != end(); ++span) {
    const Seconds start = std::max(span->begin, from);
    if (start > latest) break;
    if (start + length < span->end) return start + length;
  }
  return forever;
}

Seconds Spans::before_period(Seconds length, Seconds time) const {
  for (auto span = std::ranges::lower_bound(spans_, time, {}, &Span::begin); span != begin();) {
    --span;
    const Seconds start = std::min(span->end, time) - length;
    if (start > span->begin) return start;
  }
  return -forever;
}

}  // namespace gossipod::sim::contract
