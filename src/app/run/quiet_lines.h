// QuietLines: the default output of `gossipod run`. It prints only errors and the result of
// --wait-for, one line each in the format of the log.
#pragma once

#include "app/node/presenter.h"

namespace gossipod::app {

class QuietLines final : public Presenter {
 public:
  [[nodiscard]] std::string gathered(std::size_t members) const override;
  [[nodiscard]] std::string joined(const Result<JoinReport>& report) const override;
  [[nodiscard]] std::string left(const Result<void>& result) const override;
  [[nodiscard]] std::string failed(std::string_view command, std::string_view why) const override;

  [[nodiscard]] std::string ready(const Member&) const override { return {}; }
  [[nodiscard]] std::string event(const Event&) const override { return {}; }
  [[nodiscard]] std::string members(std::span<const Member>) const override { return {}; }
  [[nodiscard]] std::string sent(const Result<void>&) const override { return {}; }
  [[nodiscard]] std::string pinged(std::string_view, const Result<Duration>&) const override {
    return {};
  }
  [[nodiscard]] std::string stats(const Stats&) const override { return {}; }
  [[nodiscard]] std::string keys(std::span<const std::vector<std::uint8_t>>) const override {
    return {};
  }
  [[nodiscard]] std::string removed(std::string_view, const Result<void>&) const override {
    return {};
  }
  [[nodiscard]] std::string state(std::string_view, const State&) const override { return {}; }
  [[nodiscard]] std::string trace(const Fact&) const override { return {}; }
};

}  // namespace gossipod::app
