#include "runtime/posix/batches.h"

#include <sys/types.h>

namespace gossipod::runtime {

#ifdef GOSSIPOD_HAS_BATCHES

// NOLINTBEGIN(readability-redundant-casting): FreeBSD returns ssize_t
int receive_messages(int descriptor, std::span<BatchHeader> headers) {
  const auto count = static_cast<unsigned>(headers.size());
  return static_cast<int>(::recvmmsg(descriptor, headers.data(), count, MSG_DONTWAIT, nullptr));
}

int send_messages(int descriptor, std::span<BatchHeader> headers) {
  const auto count = static_cast<unsigned>(headers.size());
  constexpr int flags = MSG_DONTWAIT | MSG_NOSIGNAL;
  return static_cast<int>(::sendmmsg(descriptor, headers.data(), count, flags));
}
// NOLINTEND(readability-redundant-casting)

#else

namespace {

// An error after the first message is not reported, because it recurs on the next call. Only an
// asynchronous error from an earlier send is lost.
template <class Call>
int one_by_one(std::span<BatchHeader> headers, Call call) {
  int done = 0;
  for (BatchHeader& header : headers) {
    const ssize_t size = call(header.msg_hdr);
    if (size < 0) return done > 0 ? done : -1;
    header.msg_len = static_cast<unsigned>(size);
    ++done;
  }
  return done;
}

}  // namespace

int receive_messages(int descriptor, std::span<BatchHeader> headers) {
  return one_by_one(headers, [descriptor](msghdr& header) {
    return ::recvmsg(descriptor, &header, MSG_DONTWAIT);
  });
}

int send_messages(int descriptor, std::span<BatchHeader> headers) {
  return one_by_one(headers, [descriptor](const msghdr& header) {
    return ::sendmsg(descriptor, &header, MSG_DONTWAIT | MSG_NOSIGNAL);
  });
}

#endif

}  // namespace gossipod::runtime
