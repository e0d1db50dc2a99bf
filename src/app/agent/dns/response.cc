#include "app/agent/dns/response.h"

#include <utility>

namespace gossipod::app::agent::dns {
namespace {

constexpr std::size_t record_fields_size = 10;
constexpr std::size_t opt_size = 1 + record_fields_size;
constexpr unsigned truncated_flag = 0x0200;
constexpr unsigned recursion_desired_flag = 0x0100;

}  // namespace

Response::Response(const Query& query, std::size_t size_max)
    : query_{query}, records_end_{size_max - (query.edns_size ? opt_size : 0)} {
  bytes_.reserve(udp_size_plain);
  bytes_.append(header_size, '\0').append(query.question);
}

bool Response::add(Section section, std::string_view owner, DnsType type, std::uint16_t ttl,
                   std::string_view data) {
  if (size() + owner.size() + record_fields_size + data.size() > records_end_) {
    incomplete_ = incomplete_ || section != Section::additional;
    return false;
  }
  bytes_ += owner;
  bytes_ += dns_numbers({static_cast<std::size_t>(type), dns_internet, 0, ttl, data.size()});
  bytes_ += data;
  ++counts_[static_cast<std::size_t>(section)];
  return true;
}

std::string Response::finish(Rcode rcode, bool truncated) && {
  const auto code = static_cast<std::size_t>(rcode);
  auto [answers, authorities, additionals] = counts_;
  if (query_.edns_size) {
    bytes_ += '\0';
    // The OPT record holds the upper bits of the response code, and repeats DO (RFC 3225).
    bytes_ += dns_numbers({static_cast<std::size_t>(DnsType::opt), udp_size_edns, code >> 4 << 8,
                           query_.dnssec_ok ? dnssec_ok_flag : 0U, 0});
    ++additionals;
  }
  std::size_t flags =
      dns_response | (query_.flags & (opcode_mask | recursion_desired_flag)) | (code & 15);
  if (rcode == Rcode::noerror || rcode == Rcode::nxdomain) flags |= dns_authoritative;
  if (truncated) flags |= truncated_flag;
  const std::size_t questions = query_.question.empty() ? 0 : 1;
  dns_numbers({query_.id, flags, questions, answers, authorities, additionals})
      .copy(bytes_.data(), header_size);
  return std::move(bytes_);
}

std::string name_pointer(std::size_t offset) { return dns_numbers({0xC000 | offset}); }

}  // namespace gossipod::app::agent::dns
