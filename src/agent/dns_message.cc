#include "agent/dns_message.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace gossipod::agent {
namespace {

constexpr std::size_t dns_label_bytes_max = 63;
constexpr std::size_t dns_name_bytes_max = 255;
constexpr int dns_pointers_max = 16;
constexpr unsigned dns_response = 0x8000;
constexpr unsigned dns_authoritative = 0x0400;
constexpr unsigned dns_refused_flags = 0x7A0F;  // opcode, truncated, rcode
constexpr unsigned dns_internet = 1;
constexpr unsigned dns_ttl_seconds = 120;

// Beyond the end it gives zeros, and has failed.
struct DnsReader {
  std::string_view take(std::size_t count) {
    failed = failed || at + count > packet.size();
    return failed ? std::string_view{} : packet.substr(std::exchange(at, at + count), count);
  }

  std::uint32_t number(std::size_t bytes) {
    std::uint32_t value = 0;
    for (const char byte : take(bytes)) value = value << 8 | static_cast<std::uint8_t>(byte);
    return value;
  }

  std::string name() {
    std::string text;
    std::size_t behind = 0;
    int pointers = 0;
    while (const std::size_t length = number(1)) {
      if (length >= 0xC0) {
        const std::size_t target = (length & 0x3F) << 8 | number(1);
        if (pointers++ == 0) behind = at;
        at = target;
      } else {
        if (!text.empty()) text += '.';
        text += take(length);
        failed = failed || length > dns_label_bytes_max;
      }
      failed = failed || pointers > dns_pointers_max || text.size() > dns_name_bytes_max;
    }
    if (pointers > 0) at = behind;
    return text;
  }

  DnsRecord question() {
    DnsRecord asked{name(), static_cast<DnsRecord::Type>(number(2))};
    take(2);  // class
    return asked;
  }

  void add_record(std::vector<DnsRecord>& records) {
    DnsRecord record = question();
    const std::uint32_t ttl = number(4);
    const std::size_t length = number(2);
    const std::size_t end = at + length;
    if (record.type == DnsRecord::Type::srv) {
      take(4);  // priority, weight
      record.port = static_cast<std::uint16_t>(number(2));
      record.data = name();
    } else {
      record.data = record.type == DnsRecord::Type::ptr ? name() : std::string{take(length)};
    }
    failed = failed || at != end;
    if (ttl > 0) records.push_back(std::move(record));
  }

  std::string_view packet;
  std::size_t at = 0;
  bool failed = false;
};

// 16 bits each.
std::string dns_numbers(std::initializer_list<std::size_t> numbers) {
  std::string out;
  for (const std::size_t number : numbers) {
    out += static_cast<char>(number >> 8);
    out += static_cast<char>(number);
  }
  return out;
}

std::string dns_name(std::string_view name) {
  std::string out;
  while (!name.empty()) {
    const std::size_t dot = std::min(name.find('.'), name.size());
    const std::string_view label = name.substr(0, std::min(dot, dns_label_bytes_max));
    if (!label.empty()) out.append(1, static_cast<char>(label.size())).append(label);
    name.remove_prefix(std::min(dot + 1, name.size()));
  }
  return out + '\0';
}

std::string dns_question(const DnsRecord& record) {
  return dns_name(record.name) + dns_numbers({static_cast<std::size_t>(record.type), dns_internet});
}

std::string dns_data(const DnsRecord& record) {
  constexpr std::size_t priority = 10, weight = 1;
  if (record.type == DnsRecord::Type::srv)
    return dns_numbers({priority, weight, record.port}) + dns_name(record.data);
  return record.type == DnsRecord::Type::ptr ? dns_name(record.data) : record.data;
}

}  // namespace

std::optional<DnsMessage> decode_dns(std::string_view packet) {
  DnsReader in{packet};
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

}  // namespace gossipod::agent
