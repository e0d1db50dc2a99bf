// Parses the input as a config file, a keyring, a tags file, a maintenance file, a services tag,
// a drain message, a handler journal and an mDNS packet. Every JSON error must name its line, and
// everything that is encoded must decode again.
#include <gossipod/assert.h>
#include <gossipod/bytes.h>

#include "app/agent/config/config_file.h"
#include "app/agent/config/key_store.h"
#include "app/agent/config/problems.h"
#include "app/agent/config/state_files.h"
#include "app/agent/config/tag_store.h"
#include "app/agent/mdns/mdns_service.h"
#include "app/agent/scripts/event_script.h"
#include "app/agent/scripts/journal_format.h"
#include "app/agent/services/maintenance_file.h"
#include "app/services/drain_message.h"
#include "app/services/service_tag.h"
#include "app/text/secrets.h"
#include "base/key_text.h"

namespace {

using namespace gossipod;
using namespace gossipod::app;
using namespace gossipod::app::agent;

template <class T>
bool accepted(const Result<T>& result) {
  if (result) return true;
  for (const std::string& line : problem_lines(result.error())) {
    GOSSIPOD_ASSERT(line.starts_with("Error decoding 'f': line ") ||
                    line.starts_with("There are more problems"));
  }
  return false;
}

void read_as_files(std::string_view bytes) {
  if (const auto keys = keys_of_keyring_file(bytes))
    GOSSIPOD_ASSERT(*keys_of_keyring_file(keyring_file_text(*keys)) == *keys);
  const auto json = parse_json(bytes, "f");
  if (!accepted(json)) return;
  Settings settings;
  if (accepted(merge_config(settings, *json, "f"))) {
    GOSSIPOD_ASSERT(parse_event_scripts(settings.event_handlers).size() >=
                    settings.event_handlers.size());
  }
  if (const auto keys = keyring_of(*json, "f"); accepted(keys)) GOSSIPOD_ASSERT(!keys->empty());
  if (const auto tags = tags_of(*json, "f"); accepted(tags)) {
    GOSSIPOD_ASSERT(*tags_of(*parse_json(json_text(*tags), "f"), "f") == *tags);
  }
  accepted(maintenance_of(*json, "f"));
  accepted(stored_keys_of(*json, "f"));
  accepted(stored_tags_of(*json, "f"));
}

void read_as_services(std::string_view text) {
  const auto list = decode_services(text);
  GOSSIPOD_ASSERT(services_of({{std::string{services_tag}, std::string{text}}}).malformed == !list);
  if (list) GOSSIPOD_ASSERT(decode_services(encode_services(*list)) == list);
}

void read_as_drain_message(std::string_view text) {
  const auto message = decode_drain_message(text);
  if (!message || text.size() > 1024) return;  // escaping could exceed the limit on its size
  GOSSIPOD_ASSERT(decode_drain_message(encode_drain_message(*message)) == message);
}

void read_as_journal(std::string_view bytes) {
  const auto journal = decode_journal(bytes);
  if (!journal) return;
  const std::string compacted = encode_journal(journal->entries);
  const auto again = decode_journal(compacted);
  GOSSIPOD_ASSERT(again && !again->truncated && encode_journal(again->entries) == compacted);
}

void read_as_packet(std::string_view bytes) {
  const auto message = decode_dns(bytes);
  if (!message) return;
  GOSSIPOD_ASSERT(decode_dns(encode_dns(*message)).has_value());
  const MdnsService service{"c", "a", "host"};
  for (const Endpoint& agent : service.agents_in(*message)) GOSSIPOD_ASSERT(agent.port != 0);
  const auto answer = service.answer(*message, *Endpoint::from_ip("10.0.0.1", 7946));
  GOSSIPOD_ASSERT(!answer || encode_dns(*answer).size() < 512);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  GOSSIPOD_ASSERT(without_secrets(as_text({data, size})).empty() == (size == 0));
  read_as_files(as_text({data, size}));
  read_as_services(as_text({data, size}));
  read_as_drain_message(as_text({data, size}));
  read_as_journal(as_text({data, size}));
  read_as_packet(as_text({data, size}));
  return 0;
}
