#include "app/agent/scripts/journal_format.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "wire/struct_codec.h"

namespace gossipod::app::agent {
namespace {

constexpr std::string_view journal_header = "gossipod handlers 1\n";
constexpr std::string_view journal_name = "gossipod handlers ";

// Zero and line feed are no types, because a crash can leave a file that ends in them.
enum class JournalRecord : std::uint8_t { event = 1, service = 2, progress = 3 };

template <class Enum>
wire::Writer& write_enum(wire::Writer& out, Enum value) {
  return out.unsigned_integer(static_cast<std::uint64_t>(value));
}

template <class Enum>
Enum read_enum(wire::Reader& in, Enum last) {
  return static_cast<Enum>(in.unsigned_integer(static_cast<std::uint64_t>(last)));
}

// A list is its length, followed by its items.
void write_counted(wire::Writer& out, const auto& items, const auto& write_item) {
  out.unsigned_integer(items.size());
  for (const auto& item : items) write_item(item);
}

void read_counted(wire::Reader& in, const auto& read_item) {
  for (auto left = in.unsigned_integer(UINT32_MAX); left > 0 && in.ok(); --left) read_item();
}

void write_stored_endpoint(wire::Writer& out, const Endpoint& endpoint) {
  out.text(as_text(endpoint.address())).unsigned_integer(endpoint.port);
}

Endpoint read_stored_endpoint(wire::Reader& in) {
  const Bytes address = in.blob();
  const auto port = static_cast<std::uint16_t>(in.unsigned_integer(UINT16_MAX));
  const auto endpoint = Endpoint::from_address(address, port);
  if (!endpoint) in.reject();
  return endpoint.value_or(Endpoint{});
}

void write_stored_event(wire::Writer& out, const serf::Event& event) {
  write_enum(out, event.kind).text(event.name).text(event.payload).unsigned_integer(event.ltime);
  write_counted(out, event.members, [&](const serf::Member& member) {
    write_stored_endpoint(out.text(member.name), member.endpoint);
    write_counted(out, member.tags, [&](const auto& tag) { out.text(tag.first).text(tag.second); });
  });
}

std::shared_ptr<const serf::Event> read_stored_event(wire::Reader& in) {
  auto event = std::make_shared<serf::Event>();
  event->kind = read_enum(in, serf::Event::Kind::user);
  event->name = in.text();
  event->payload = in.text();
  event->ltime = in.unsigned_integer(UINT64_MAX);
  read_counted(in, [&] {
    serf::Member& member = event->members.emplace_back();
    member.name = in.text();
    member.endpoint = read_stored_endpoint(in);
    read_counted(in, [&] {
      const std::string tag{in.text()};
      member.tags[tag] = in.text();
    });
  });
  return event;
}

void write_service_state(wire::Writer& out, std::optional<ServiceHealth> health,
                         const std::vector<std::string>& tags) {
  if (health) {
    write_enum(out, *health);
  } else {
    out.nil();
  }
  write_counted(out, tags, [&](const std::string& tag) { out.text(tag); });
}

void read_service_state(wire::Reader& in, std::optional<ServiceHealth>& health,
                        std::vector<std::string>& tags) {
  if (!in.nil()) health = read_enum(in, ServiceHealth::maintenance);
  read_counted(in, [&] { tags.emplace_back(in.text()); });
}

void write_stored_change(wire::Writer& out, const ServiceChange& change) {
  out.text(change.name).text(change.node).text(change.service_address);
  write_stored_endpoint(out, change.address);
  write_service_state(out, change.before, change.tags_before);
  write_service_state(out, change.after, change.tags_after);
}

ServiceChange read_stored_change(wire::Reader& in) {
  ServiceChange change;
  change.name = in.text();
  change.node = in.text();
  change.service_address = in.text();
  change.address = read_stored_endpoint(in);
  read_service_state(in, change.before, change.tags_before);
  read_service_state(in, change.after, change.tags_after);
  return change;
}

HandlerProgress read_handler_progress(wire::Reader& in) {
  std::string command{in.text()};
  return {std::move(command), read_enum(in, Progress::finished)};
}

void read_journal_record(wire::Reader& in, JournalEntries& entries) {
  const JournalRecord type = read_enum(in, JournalRecord::progress);
  const std::uint64_t number = in.unsigned_integer(UINT64_MAX);
  if (type == JournalRecord::progress) {
    const auto [command, progress] = read_handler_progress(in);
    if (in.ok()) advance_handler(entries, number, command, progress);
    return;
  }
  JournalEntry entry;
  if (type == JournalRecord::event) {
    entry.event = read_stored_event(in);
  } else if (type == JournalRecord::service) {
    entry.change = read_stored_change(in);
  } else {
    in.reject();
  }
  read_counted(in, [&] { entry.handlers.push_back(read_handler_progress(in)); });
  if (in.ok()) entries[number] = std::move(entry);
}

}  // namespace

bool advance_handler(JournalEntries& entries, std::uint64_t number, std::string_view command,
                     Progress progress) {
  const auto entry = entries.find(number);
  if (entry == entries.end()) return false;
  std::vector<HandlerProgress>& handlers = entry->second.handlers;
  const auto handler = std::ranges::find_if(handlers, [&](const HandlerProgress& one) {
    return static_cast<int>(one.progress) + 1 == static_cast<int>(progress) &&
           one.command == command;
  });
  if (handler == handlers.end()) return false;
  handler->progress = progress;
  const auto is_finished = [](const auto& one) { return one.progress == Progress::finished; };
  if (std::ranges::all_of(handlers, is_finished)) entries.erase(entry);
  return true;
}

std::string encode_journal(const JournalEntries& entries) {
  std::string bytes{journal_header};
  for (const auto& [number, entry] : entries) bytes += encode_entry(number, entry);
  return bytes;
}

std::string encode_entry(std::uint64_t number, const JournalEntry& entry) {
  return wire::write_string([&](wire::Writer& out) {
    write_enum(out, entry.event ? JournalRecord::event : JournalRecord::service);
    out.unsigned_integer(number);
    if (entry.event) {
      write_stored_event(out, *entry.event);
    } else {
      write_stored_change(out, entry.change);
    }
    write_counted(out, entry.handlers, [&](const HandlerProgress& handler) {
      write_enum(out.text(handler.command), handler.progress);
    });
  });
}

std::string encode_progress(std::uint64_t number, std::string_view command, Progress progress) {
  return wire::write_string([&](wire::Writer& out) {
    write_enum(out, JournalRecord::progress).unsigned_integer(number);
    write_enum(out.text(command), progress);
  });
}

Result<DecodedJournal> decode_journal(std::string_view bytes) {
  if (!bytes.starts_with(journal_header)) {
    // After a power failure, a file may end in zero bytes.
    if (journal_header.starts_with(bytes.substr(0, bytes.find_last_not_of('\0') + 1)))
      return DecodedJournal{.truncated = !bytes.empty()};
    return Error{Errc::invalid_config, "",
                 bytes.starts_with(journal_name) ? "its format needs a newer agent"
                                                 : "it is not a handler journal"};
  }
  DecodedJournal journal;
  wire::Reader in{as_bytes(bytes.substr(journal_header.size()))};
  while (!in.rest().empty()) read_journal_record(in, journal.entries);
  journal.truncated = !in.ok();
  return journal;
}

}  // namespace gossipod::app::agent
