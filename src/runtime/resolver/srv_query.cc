#include "runtime/resolver/srv_query.h"

#include <cstddef>

namespace gossipod::runtime {

#if ARES_VERSION >= 0x011c00

void SrvQuery::send(ares_channel channel, const std::string& name) {
  const auto on_answer = [](void* self, ares_status_t status, std::size_t,
                            const ares_dns_record_t* answer) {
    std::vector<SrvRecord> records;
    const std::size_t count =
        status == ARES_SUCCESS ? ares_dns_record_rr_cnt(answer, ARES_SECTION_ANSWER) : 0;
    for (std::size_t index = 0; index < count; ++index) {
      const auto* record = ares_dns_record_rr_get_const(answer, ARES_SECTION_ANSWER, index);
      if (ares_dns_rr_get_class(record) != ARES_CLASS_IN) continue;
      if (ares_dns_rr_get_type(record) != ARES_REC_TYPE_SRV) continue;
      records.push_back({ares_dns_rr_get_str(record, ARES_RR_SRV_TARGET),
                         ares_dns_rr_get_u16(record, ARES_RR_SRV_PORT)});
    }
    static_cast<SrvQuery*>(self)->done_(status, records);
  };

  ares_dns_record_t* query = nullptr;
  ares_status_t status =
      ares_dns_record_create(&query, 0, ARES_FLAG_RD, ARES_OPCODE_QUERY, ARES_RCODE_NOERROR);
  if (status == ARES_SUCCESS)
    status = ares_dns_record_query_add(query, name.c_str(), ARES_REC_TYPE_SRV, ARES_CLASS_IN);
  if (status == ARES_SUCCESS) {
    ares_search_dnsrec(channel, query, on_answer, this);  // reports errors to the callback
  } else {
    done_(status, {});
  }
  ares_dns_record_destroy(query);
}

#else

void SrvQuery::send(ares_channel channel, const std::string& name) {
  const auto on_answer = [](void* self, int status, int, unsigned char* bytes, int size) {
    ares_srv_reply* replies = nullptr;
    if (status == ARES_SUCCESS) status = ares_parse_srv_reply(bytes, size, &replies);
    std::vector<SrvRecord> records;
    for (const auto* reply = replies; reply != nullptr; reply = reply->next)
      records.push_back({reply->host, reply->port});
    if (replies != nullptr) ares_free_data(replies);
    static_cast<SrvQuery*>(self)->done_(status, records);
  };

  constexpr int class_internet = 1;
  constexpr int type_srv = 33;
  ares_search(channel, name.c_str(), class_internet, type_srv, on_answer, this);
}

#endif

}  // namespace gossipod::runtime
