#include "app/agent/mdns/dns_message.h"

#include <utility>

namespace gossipod::app::agent {
namespace {

constexpr unsigned dns_refused_flags = 0x7A0F;  // opcode, truncated, rcode
constexpr unsigned dns_ttl_seconds = 120;

struct MdnsReader : DnsReader {
  DnsRecord question() {
    DnsRecord asked{name(), static_cast<DnsType>(number(2))};
    take(2);  // class
    return asked;
  }

  void add_record(std::vector<DnsRecord>& records) {
    DnsRecord record = question();
    const std::uint32_t ttl = number(4);
    const std::size_t length = number(2);
    const std::size_t end = at + length;
    if (record.type == DnsType::srv) {
      take(4);  // priority, weight
      record.port = static_cast<std::uint16_t>(number(2));
      record.data = name();
    } else {
      record.data = record.type == DnsType::ptr ? name() : std::string{take(length)};
    }
    failed = failed || at != end;
    if (ttl > 0) records.push_back(std::move(record));
  }
};

std::string dns_question(const DnsRecord& record) {
  return dns_name(record.name) + dns_numbers({static_cast<std::size_t>(record.type), dns_internet});
}

std::string dns_data(const DnsRecord& record) {
  constexpr std::size_t priority = 10, weight = 1;
  if (record.type == DnsType::srv)
    return dns_numbers({priority, weight, record.port}) + dns_name(record.data);
  return record.type == DnsType::ptr ? dns_name(record.data) : record.data;
}

}  // namespace

std::optional<DnsMessage> decode_dns(std::string_view packet) {
  MdnsReader in{{packet}};
  DnsMessage message{static_cast<std::uint16_t>(in.number(2))};
  const std::uint32_t flags = in.number(2);
  message.response = (flags & dns_response) != 0;
  std::uint32_t questions = in.number(2);
  std::uint32_t records = 0;
  for (int section = 0; section < 3; ++section) records += in.number(2);
  for (; questions > 0 && !in.failed; --questions) message.questions.push_back(in.question());
  for (; records > 0 && !in.failed; --records) in.add_record(message.records);
  if (in.failed || (flags & dns_refused_flags) != 0) return std::nullopt;
  return message;
}

std::string encode_dns(const DnsMessage& message) {
  std::string out =
      dns_numbers({message.id, message.response ? dns_response | dns_authoritative : 0,
                   message.questions.size(), message.records.size(), 0, 0});
  for (const DnsRecord& question : message.questions) out += dns_question(question);
  for (const DnsRecord& record : message.records) {
    const std::string data = dns_data(record);
    out.append(dns_question(record))
        .append(dns_numbers({0, dns_ttl_seconds, data.size()}))
        .append(data);
  }
  return out;
}

}  // namespace gossipod::app::agent
