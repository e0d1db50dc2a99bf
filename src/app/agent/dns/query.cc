#include "app/agent/dns/query.h"

#include <algorithm>
#include <iterator>

#include "app/agent/dns/names.h"
#include "base/text.h"

namespace gossipod::app::agent::dns {
namespace {

// Rejects compression pointers, because responses copy the question and point into it.
std::string read_question_name(DnsReader& in) {
  std::string name;
  while (const std::size_t length = in.number(1)) {
    if (!name.empty()) name += '.';
    std::ranges::replace_copy(in.take(length), std::back_inserter(name), '.', '?');
    in.failed = in.failed || length > dns_label_bytes_max || name.size() > name_length_max;
  }
  return lower_case(name);
}

// Skips every record except OPT.
void read_record(DnsReader& in, bool additional, Query& query) {
  const bool at_root = in.name().empty();
  const auto type = static_cast<DnsType>(in.number(2));
  const std::uint32_t size = in.number(2);
  const std::uint32_t version = in.number(2) & 0xFF;
  const std::uint32_t flags = in.number(2);
  in.take(in.number(2));
  if (type != DnsType::opt) return;
  in.failed = in.failed || !additional || !at_root || query.edns_size;
  query.edns_size = size;
  query.dnssec_ok = (flags & dnssec_ok_flag) != 0;
  if (version > 0) query.error = Rcode::badvers;
}

}  // namespace

std::optional<Query> decode_query(std::string_view packet) {
  DnsReader in{packet};
  Query query;
  query.id = in.number(2);
  query.flags = in.number(2);
  const std::uint32_t questions = in.number(2);
  const std::uint32_t answers = in.number(2);
  const std::uint32_t first_additional = answers + in.number(2);
  const std::uint32_t records = first_additional + in.number(2);
  // Never answer a response: two servers could otherwise loop forever.
  if (in.failed || (query.flags & dns_response) != 0) return std::nullopt;

  for (std::uint32_t i = 0; i < questions && !in.failed; ++i) {
    query.name = read_question_name(in);
    query.type = static_cast<DnsType>(in.number(2));
    query.internet = in.number(2) == dns_internet;
  }
  if (questions == 1 && !in.failed)
    query.question = packet.substr(header_size, in.at - header_size);
  for (std::uint32_t i = 0; i < records && !in.failed; ++i)
    read_record(in, i >= first_additional, query);

  if (questions != 1 || in.failed) query.error = Rcode::formerr;
  if ((query.flags & opcode_mask) != 0) query.error = Rcode::notimp;
  return query;
}

}  // namespace gossipod::app::agent::dns
