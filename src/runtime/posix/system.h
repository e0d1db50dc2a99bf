// Detects features beyond POSIX from headers and constants instead of system names. The other files
// in this folder each wrap one feature and provide a portable fallback. GOSSIPOD_PLAIN_POSIX
// selects all fallbacks, so that they can be tested on any system.
#pragma once

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <ctime>

#ifndef GOSSIPOD_PLAIN_POSIX

#ifdef SOCK_NONBLOCK
#define GOSSIPOD_HAS_SOCKET_FLAGS  // flags for socket() and accept4()
#endif

#ifdef MSG_WAITFORONE
#define GOSSIPOD_HAS_BATCHES  // recvmmsg(), sendmmsg()
#endif

#if __has_include(<netinet/udp.h>)
#include <netinet/udp.h>
#endif
#if defined(UDP_SEGMENT) && defined(UDP_GRO)
#define GOSSIPOD_HAS_SEGMENTS  // UDP segmentation and receive offload
#endif

#ifdef SO_TIMESTAMPNS
#define GOSSIPOD_HAS_TIMESTAMPNS  // Linux: nanosecond timestamps
#elifdef SO_TS_CLOCK
#define GOSSIPOD_HAS_STAMP_CLOCK  // FreeBSD: selectable timestamp clock
#endif

#if __has_include(<sys/eventfd.h>)
#define GOSSIPOD_HAS_EVENTFD
#endif

#if __has_include(<linux/rtnetlink.h>)
#define GOSSIPOD_HAS_NETLINK
#elifdef PF_ROUTE
#define GOSSIPOD_HAS_ROUTE_SOCKET
#endif

#ifdef MADV_WIPEONFORK
#define GOSSIPOD_HAS_WIPEONFORK  // madvise()
#elifdef INHERIT_ZERO
#define GOSSIPOD_HAS_INHERIT_ZERO  // minherit()
#endif

#ifdef CLOCK_BOOTTIME
#define GOSSIPOD_HAS_BOOTTIME  // a clock that includes suspended time
#endif

#if __has_include(<sys/random.h>)
#include <sys/random.h>
#endif
#ifdef GRND_NONBLOCK
#define GOSSIPOD_HAS_GETRANDOM
#endif

#endif
