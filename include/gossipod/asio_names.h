// Selects standalone Asio or Boost.Asio. To use Boost.Asio, define GOSSIPOD_BOOST_ASIO before
// including any gossipod header, preferably for the whole target:
//
//   target_compile_definitions(member PRIVATE GOSSIPOD_BOOST_ASIO)
//
// In asio_loop.h and asio_async.h, asio:: and asio_error refer to the selected variant. Each
// variant has its own namespace, so one program can link both. The compiled library is the same for
// both.
#pragma once

#include <exception>  // Asio 1.22 uses it without including it

#ifdef GOSSIPOD_BOOST_ASIO

#if !__has_include(<boost/version.hpp>)
#error gossipod: GOSSIPOD_BOOST_ASIO is defined, but the Boost headers were not found
#endif
#include <boost/version.hpp>
#if BOOST_VERSION < 107700
#error gossipod needs Boost 1.77 or newer
#endif
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#ifndef GOSSIPOD_ASIO_NAMESPACE
#define GOSSIPOD_ASIO_NAMESPACE boost_asio_face
#endif

#else

#ifndef ASIO_STANDALONE
#define ASIO_STANDALONE
#endif
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/posix/basic_stream_descriptor.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/version.hpp>
#if ASIO_VERSION >= 101900  // asio_loop.h does not need these
#include <asio/any_io_executor.hpp>
#include <asio/associated_cancellation_slot.hpp>
#include <asio/associated_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/bind_executor.hpp>
#include <asio/cancellation_type.hpp>
#endif
#include <system_error>
#ifndef GOSSIPOD_ASIO_NAMESPACE
#define GOSSIPOD_ASIO_NAMESPACE asio_face
#endif

#endif

namespace gossipod::inline v0 {  // NOLINT(modernize-concat-nested-namespaces)
inline namespace GOSSIPOD_ASIO_NAMESPACE {

#ifdef GOSSIPOD_BOOST_ASIO
namespace asio = ::boost::asio;
using asio_error = ::boost::system::error_code;
#else
using asio_error = std::error_code;
#endif

}  // namespace GOSSIPOD_ASIO_NAMESPACE
}  // namespace gossipod::inline v0
