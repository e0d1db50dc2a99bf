#include "app/node/node_options.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

#include "app/options/key_sources.h"
#include "app/options/optional_option.h"
#include "app/seeds/seed_lists.h"
#include "app/text/duration.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

using OptionalText = std::optional<std::string>;

// The option by which a field of Config is set here.
std::string option_of(std::string field) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 7> others{{
      {"metadata", "meta"},
      {"protocol_version", "protocol"},
      {"delegate_versions", "delegate-protocol"},
      {"addr", "bind"},
      {"buddy_system", "buddy"},
      {"allowed", "cidr"},
      {"body", "transport"},
  }};
  for (const auto& [known, option] : others) {
    if (field == known) field = option;
  }
  std::replace(field.begin(), field.end(), '_', '-');
  return "--" + field;
}

// MIN:MAX:CUR
std::optional<std::array<std::uint8_t, 3>> parse_versions(std::string_view text) {
  std::array<std::uint8_t, 3> versions{};
  for (std::size_t i = 0; i < versions.size(); ++i) {
    if (i > 0) {
      if (!text.starts_with(':')) return std::nullopt;
      text.remove_prefix(1);
    }
    const auto [end, problem] =
        std::from_chars(text.data(), text.data() + text.size(), versions[i]);
    if (problem != std::errc{}) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  }
  if (!text.empty()) return std::nullopt;
  return versions;
}

NetworkType network_type(std::string_view profile) {
  if (profile == "local") return NetworkType::local;
  return profile == "wan" ? NetworkType::wan : NetworkType::lan;
}

Level protocol_level(std::string_view level) {
  if (level == "basic") return Level::basic;
  return level == "infection" ? Level::infection : Level::suspicion;
}

Fact::Level log_level(std::string_view log) {
  using enum Fact::Level;
  for (const Fact::Level level : {trace, debug, info, warning}) {
    if (log == to_string(level)) return level;
  }
  return error;
}

// Commas and line ends separate. Blanks do so too where they belong to no member's name:
// "blue 2/10.0.0.1:7946" is one seed. A command is all that follows it.
std::vector<std::string> seeds_of(std::string_view list) {
  std::vector<std::string> seeds;
  while (!list.empty()) {
    list.remove_prefix(std::min(list.find_first_not_of(", \t\r\n"), list.size()));
    const bool is_command = list.starts_with(SeedLists::exec_prefix);
    const std::size_t end =
        is_command ? list.size() : std::min(list.find_first_of(",\r\n"), list.size());
    const std::string_view part = trimmed(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
    if (SeedLists::is_list(part) || parse_host_port(part)) {
      seeds.emplace_back(part);
    } else {
      for (std::string& item : list_items(part)) seeds.push_back(std::move(item));
    }
  }
  if (seeds.empty()) seeds.emplace_back();  // so that the join says that nobody was named
  return seeds;
}

// Empty if it has none.
std::string name_of_host() {
  std::array<char, 256> name{};  // Linux has at most 64 bytes
  if (gethostname(name.data(), name.size() - 1) != 0) return {};
  return std::string_view{name.data()} == "(none)" ? "" : name.data();
}

}  // namespace

void NodeArguments::declare(CLI::App& app) {
  const auto on_off = CLI::IsMember({"on", "off"});
  add_optional(app, "--name", name_,
               "Name of this node, unique in its cluster; default: the host's");
  app.add_option("--bind", bind_, "HOST:PORT to listen on, UDP and TCP; port 0 takes a free one")
      ->required();
  add_optional(app, "--advertise", advertise_, "HOST:PORT told to others, if not what is bound");
  app.add_option("--join", seeds_,
                 "HOST[:PORT][,HOST[:PORT]...]: members to join through; also dnssrv+SERVICE, "
                 "file:PATH or exec:COMMAND")
      ->allow_extra_args(false);
  app.add_option("--wait-for", wait_for_, "Say \"gathered\" when so many members are there");
  add_optional(app, "--dns-servers", dns_servers_,
               "IP[:PORT][,IP[:PORT]...]: asked for host names, instead of the system's");
  app.add_option("--profile", profile_, "Timings for: local, lan or wan")
      ->check(CLI::IsMember({"local", "lan", "wan"}))
      ->capture_default_str();
  app.add_option("--key-file", key_files_,
                 "A file with keys, one a line, hex or base64; the first one seals")
      ->type_name("FILE")
      ->allow_extra_args(false);
  app.add_option("--key", keys_, "A key itself; every user of this machine can see it here")
      ->allow_extra_args(false);
  add_optional(app, "--label", label_, "Label that separates this cluster from others");
  add_optional(app, "--verify-incoming", verify_incoming_, "With a key: drop what is not sealed")
      ->check(on_off);
  add_optional(app, "--verify-outgoing", verify_outgoing_, "With a key: seal what is sent")
      ->check(on_off);
  app.add_flag("--refuse-encryption-v0", refuse_encryption_v0_,
               "With a key: take nothing sealed as protocol version 1 does");
  app.add_option("--cidr", allowed_, "A network that members may live in; again for more")
      ->allow_extra_args(false);
  add_optional(app, "--filter-sources", filter_sources_,
               "With --cidr: drop all that comes from elsewhere")
      ->check(on_off);
  app.add_flag("--answer-members-only", answer_members_only_,
               "Answer pings of known members only, and ping only them for others");
  add_optional(app, "--transport", transport_, "What to run on: auto, asio or io_uring")
      ->check(CLI::IsMember({"auto", "asio", "io_uring"}));
  add_optional(app, "--meta", metadata_, "Metadata of this node, at most 512 bytes");
  add_optional(app, "--delegate-protocol", delegate_, "MIN:MAX:CUR, what a Serf cluster asks for");
  app.add_flag("--no-compress", no_compression_, "Send nothing compressed");
  app.add_option("--level", level_, "How much of SWIM runs: basic, infection or suspicion")
      ->check(CLI::IsMember({"basic", "infection", "suspicion"}))
      ->capture_default_str();
  app.add_option("--protocol", protocol_, "Version of memberlist's protocol to speak")
      ->check(CLI::Range(1, 5))
      ->capture_default_str();
  add_optional(app, "--probing-interval", probing_interval_, "Time between probes: 200ms, 1s");
  add_optional(app, "--ack-timeout", ack_timeout_, "Wait for a direct answer");
  add_optional(app, "--indirect-ack-timeout", indirect_ack_timeout_, "Wait for any answer");
  add_optional(app, "--suspicious-timeout", suspicious_timeout_, "Shortest time to refute in");
  add_optional(app, "--gossip-interval", gossip_interval_, "Time between rounds of gossip");
  add_optional(app, "--push-pull-interval", push_pull_interval_, "Time between full comparisons");
  add_optional(app, "--dead-reclaim-time", dead_reclaim_time_,
               "Time until a dead member's name may appear at another address; 0: never");
  add_optional(app, "--reconnect-interval", reconnect_interval_,
               "Time between tries of lost members");
  add_optional(app, "--reconnect-timeout", reconnect_timeout_, "How long lost members are tried");
  add_optional(app, "--join-retry", join_retry_, "While alone: time between tries of the seeds");
  add_optional(app, "--gossip-to-the-dead", gossip_to_the_dead_,
               "How long the dead are told things, and remembered");
  declare_parts(app);
  declare_detector(app);
  app.add_option("--log", log_, "To stderr: trace, debug, info, warning or error")
      ->check(CLI::IsMember({"trace", "debug", "info", "warning", "error"}))
      ->capture_default_str();
  app.add_flag("--trace", trace_, "Print each message sent and received, in the papers' words");
  app.add_flag("--json", json_, "Print JSON, one object a line");
}

void NodeArguments::declare_parts(CLI::App& app) {
  const auto on_off = CLI::IsMember({"on", "off"});
  add_optional(app, "--indirect-checks", indirect_checks_,
               "Members asked to ping for us: SWIM's k");
  add_optional(app, "--gossip-nodes", gossip_nodes_, "Members told in each round of gossip");
  add_optional(app, "--retransmit-multiplier", retransmit_multiplier_,
               "How often changes are told");
  add_optional(app, "--suspicion-multiplier", suspicion_multiplier_, "How long suspicions last");
  add_optional(app, "--members-max", members_max_, "Members beyond that are not learned");
  add_optional(app, "--members-per-source-max", members_per_source_max_,
               "Members learned from one address in a minute");
  add_optional(app, "--lha-probe", lha_probe_, "Lifeguard: local health stretches probes")
      ->check(on_off);
  add_optional(app, "--lha-suspicion", lha_suspicion_,
               "Lifeguard: suspicions shrink as others agree")
      ->check(on_off);
  add_optional(app, "--buddy", buddy_, "Lifeguard: a suspect is told so with the ping")
      ->check(on_off);
  add_optional(app, "--eager-gossip", eager_gossip_,
               "News leaves at once, and pings show who missed some")
      ->check(on_off);
  add_optional(app, "--last-calls", last_calls_, "ask a suspect again before it is declared dead")
      ->check(on_off);
  add_optional(app, "--probe-order", probe_order_, "Whom to probe next: round-robin or random")
      ->check(CLI::IsMember({"round-robin", "random"}));
  add_optional(app, "--on-own-death", on_own_death_, "Declared dead: refute or leave")
      ->check(CLI::IsMember({"refute", "leave"}));
  add_optional(app, "--drain-before-judging", drain_before_judging_,
               "Judge no probe while datagrams wait")
      ->check(on_off);
  add_optional(app, "--excuse-late-turns", excuse_late_turns_,
               "Move timeouts by the longest stall of this process")
      ->check(on_off);
  app.add_flag("--incarnation-from-clock", incarnation_from_clock_,
               "Begin newer than any past of this name");
}

void NodeArguments::declare_detector(CLI::App& app) {
  const auto on_off = CLI::IsMember({"on", "off"});
  app.add_flag("--memberlist-detector", memberlist_detector_,
               "Find failures as memberlist does: what follows is off unless it is given");
  add_optional(app, "--bonds", bonds_,
               "Idle streams to other members, which end with them: 0 to 8");
  add_optional(app, "--refusals", refusals_,
               "A member whose host refuses connections to it is dead")
      ->check(on_off);
  add_optional(app, "--refused-timeout", refused_timeout_, "Time to contradict in then");
  add_optional(app, "--witness-timeout", witness_timeout_,
               "How long a host may be silent to those who ask it themselves");
  add_optional(app, "--private-checks", private_checks_,
               "Ask by all ways whoever fails a probe, before accusing it")
      ->check(on_off);
  add_optional(app, "--self-doubt", self_doubt_,
               "Report isolation, and gossip no verdict without a witness")
      ->check(on_off);
  add_optional(app, "--verification", verification_, "Some who hear a suspicion ask the suspect")
      ->check(on_off);
  add_optional(app, "--staggered-probes", staggered_probes_,
               "Members take turns, so that each is asked in every interval")
      ->check(on_off);
  add_optional(app, "--flap-damping", flap_damping_,
               "Wait longer for whoever was given up before and came back")
      ->check(on_off);
  add_optional(app, "--early-verdict", early_verdict_,
               "A probe has failed when all who were asked say so")
      ->check(on_off);
  add_optional(app, "--adaptive-ack-timeout", adaptive_ack_timeout_,
               "Ask others after 4 round trips, not after the ack timeout")
      ->check(on_off);
}

// The parts of the protocol, each by itself.
void NodeArguments::name_parts(ConfigBuilder& builder) const {
  const auto number = [&](const std::optional<std::uint32_t>& given, auto set) {
    if (given) (builder.*set)(*given);
  };
  number(indirect_checks_, &ConfigBuilder::with_indirect_checks);
  number(gossip_nodes_, &ConfigBuilder::with_gossip_nodes);
  number(retransmit_multiplier_, &ConfigBuilder::with_retransmit_multiplier);
  number(suspicion_multiplier_, &ConfigBuilder::with_suspicion_multiplier);
  number(members_max_, &ConfigBuilder::with_members_max);
  number(members_per_source_max_, &ConfigBuilder::with_members_per_source_max);
  number(bonds_, &ConfigBuilder::with_bonds);
  const auto part = [&](const OptionalText& given, auto set) {
    if (given) (builder.*set)(*given == "on");
  };
  part(lha_probe_, &ConfigBuilder::with_lha_probe);
  part(lha_suspicion_, &ConfigBuilder::with_lha_suspicion);
  part(filter_sources_, &ConfigBuilder::with_filter_sources);
  for (const std::string& network : allowed_) builder.with_allowed(network);
  if (transport_) {
    builder.with_body(*transport_ == "asio"       ? Body::asio
                      : *transport_ == "io_uring" ? Body::io_uring
                                                  : Body::automatic);
  }
  part(buddy_, &ConfigBuilder::with_buddy_system);
  part(eager_gossip_, &ConfigBuilder::with_eager_gossip);
  part(last_calls_, &ConfigBuilder::with_last_calls);
  part(drain_before_judging_, &ConfigBuilder::with_drain_before_judging);
  part(excuse_late_turns_, &ConfigBuilder::with_excuse_late_turns);
  part(refusals_, &ConfigBuilder::with_refusals);
  part(private_checks_, &ConfigBuilder::with_private_checks);
  part(self_doubt_, &ConfigBuilder::with_self_doubt);
  part(verification_, &ConfigBuilder::with_verification);
  part(staggered_probes_, &ConfigBuilder::with_staggered_probes);
  part(flap_damping_, &ConfigBuilder::with_flap_damping);
  part(early_verdict_, &ConfigBuilder::with_early_verdict);
  part(adaptive_ack_timeout_, &ConfigBuilder::with_adaptive_ack_timeout);
  builder.with_memberlist_detector(memberlist_detector_);
  builder.with_incarnation_from_clock(incarnation_from_clock_)
      .with_refuse_encryption_v0(refuse_encryption_v0_)
      .with_answer_members_only(answer_members_only_);
  if (probe_order_) {
    builder.with_probe_order(*probe_order_ == "random" ? ProbeOrder::random
                                                       : ProbeOrder::round_robin);
  }
  if (on_own_death_) {
    builder.with_on_own_death(*on_own_death_ == "leave" ? OwnDeath::leave : OwnDeath::refute);
  }
}

Result<NodeOptions> NodeArguments::options() const {
  ConfigBuilder builder;
  builder.with_name(name_ ? *name_ : name_of_host())
      .with_bind(bind_)
      .with_network_type(network_type(profile_))
      .with_level(protocol_level(level_))
      .with_protocol_version(static_cast<std::uint8_t>(protocol_))
      .with_compression(!no_compression_);
  if (advertise_) builder.with_advertise(*advertise_);
  if (label_) builder.with_label(*label_);
  if (dns_servers_) builder.with_dns_servers(*dns_servers_);
  if (metadata_) builder.with_metadata(*metadata_);
  if (verify_incoming_) builder.with_verify_incoming(*verify_incoming_ == "on");
  if (verify_outgoing_) builder.with_verify_outgoing(*verify_outgoing_ == "on");
  auto given = gather_keys(keys_, key_files_);
  if (!given) return given.error();
  for (const auto& key : given->keys) builder.with_key(key);
  if (delegate_) {
    const auto versions = parse_versions(*delegate_);
    if (!versions) {
      return Error{Errc::invalid_config, "--delegate-protocol",
                   "\"" + escaped(*delegate_) + "\" is not MIN:MAX:CUR"};
    }
    builder.with_delegate_versions((*versions)[0], (*versions)[1], (*versions)[2]);
  }

  struct Timing {
    std::string_view option;
    const OptionalText& text;
    ConfigBuilder& (ConfigBuilder::*set)(Duration);
  };
  const std::array timings{
      Timing{"--probing-interval", probing_interval_, &ConfigBuilder::with_probing_interval},
      Timing{"--ack-timeout", ack_timeout_, &ConfigBuilder::with_ack_timeout},
      Timing{"--indirect-ack-timeout", indirect_ack_timeout_,
             &ConfigBuilder::with_indirect_ack_timeout},
      Timing{"--suspicious-timeout", suspicious_timeout_, &ConfigBuilder::with_suspicious_timeout},
      Timing{"--gossip-interval", gossip_interval_, &ConfigBuilder::with_gossip_interval},
      Timing{"--push-pull-interval", push_pull_interval_, &ConfigBuilder::with_push_pull_interval},
      Timing{"--reconnect-interval", reconnect_interval_, &ConfigBuilder::with_reconnect_interval},
      Timing{"--reconnect-timeout", reconnect_timeout_, &ConfigBuilder::with_reconnect_timeout},
      Timing{"--join-retry", join_retry_, &ConfigBuilder::with_join_retry},
      Timing{"--gossip-to-the-dead", gossip_to_the_dead_, &ConfigBuilder::with_gossip_to_the_dead},
      Timing{"--dead-reclaim-time", dead_reclaim_time_, &ConfigBuilder::with_dead_reclaim_time},
      Timing{"--refused-timeout", refused_timeout_, &ConfigBuilder::with_refused_timeout},
      Timing{"--witness-timeout", witness_timeout_, &ConfigBuilder::with_witness_timeout},
  };
  for (const Timing& timing : timings) {
    if (!timing.text) continue;
    const auto duration = parse_duration(*timing.text, timing.option);
    if (!duration) return duration.error();
    (builder.*timing.set)(*duration);
  }

  name_parts(builder);

  auto config = builder.build();
  if (!config) {
    Error error = config.error();
    error.field = option_of(error.field);
    return error;
  }
  std::vector<std::string> seeds;
  for (const std::string& list : seeds_) {
    for (std::string& seed : seeds_of(list)) seeds.push_back(std::move(seed));
  }
  return NodeOptions{.config = std::move(*config),
                     .seeds = std::move(seeds),
                     .wait_for = wait_for_,
                     .log = log_level(log_),
                     .trace = trace_,
                     .json = json_,
                     .warnings = std::move(given->warnings)};
}

}  // namespace gossipod::app
