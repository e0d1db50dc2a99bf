# The libraries that gossipod stands on. What is missing is named together with its remedy.

# gossipod_need(CLI11 libcli11-dev "To leave out the command: -DGOSSIPOD_COMMAND=OFF" [version])
macro(gossipod_need name package otherwise)
  find_package(${name} ${ARGN} QUIET)
  if(NOT ${name}_FOUND)
    string(JOIN " " needed ${name} ${ARGN})
    message(FATAL_ERROR "gossipod needs ${needed}: install it (Debian: ${package}), or say where "
      "it is: -DCMAKE_PREFIX_PATH=<folder>. ${otherwise}")
  endif()
endmacro()

gossipod_need(OpenSSL libssl-dev "" 3)
gossipod_need(ZLIB zlib1g-dev "")
find_package(Threads REQUIRED)
find_package(PkgConfig QUIET)

# gossipod_part(CARES <is it there> <what is missing if not, and how to get it>)
#
# A part that a build can do without. GOSSIPOD_CARES says whether it may; GOSSIPOD_WITH_CARES is the
# outcome.
function(gossipod_part part found remedy)
  set(with OFF)
  string(TOUPPER "${GOSSIPOD_${part}}" wanted)
  if(NOT wanted MATCHES "^(AUTO|ON|YES|TRUE|Y|1|OFF|NO|FALSE|N|0)$")
    message(FATAL_ERROR "GOSSIPOD_${part} is \"${GOSSIPOD_${part}}\"; it can be AUTO, ON or OFF")
  elseif(wanted AND found)
    set(with ON)
  elseif(wanted STREQUAL "AUTO")
    message(STATUS "gossipod: ${remedy}")
  elseif(wanted)
    message(FATAL_ERROR "gossipod: ${remedy}. To do without: -DGOSSIPOD_${part}=OFF")
  endif()
  set(GOSSIPOD_WITH_${part} ${with} PARENT_SCOPE)
endfunction()

set(liburing_MODULE_NAME liburing)
set(cares_MODULE_NAME libcares)
set(re2_MODULE_NAME re2)
if(PKG_CONFIG_FOUND)
  pkg_check_modules(liburing QUIET IMPORTED_TARGET "${liburing_MODULE_NAME}>=2.3")
  pkg_check_modules(cares QUIET IMPORTED_TARGET ${cares_MODULE_NAME})
  pkg_check_modules(re2 QUIET IMPORTED_TARGET ${re2_MODULE_NAME})
endif()
gossipod_part(IO_URING "${liburing_FOUND}"
  "no io_uring body, for there is no liburing 2.3 (Debian: liburing-dev and pkg-config)")
gossipod_part(CARES "${cares_FOUND}"
  "seeds are IP addresses, for there is no c-ares (Debian: libc-ares-dev and pkg-config)")
gossipod_part(RE2 "${re2_FOUND}"
  "Serf's filters match no tags, for there is no RE2 (Debian: libre2-dev and pkg-config)")
if(TARGET PkgConfig::re2)  # some versions ask for -std=c++11
  set_property(TARGET PkgConfig::re2 PROPERTY INTERFACE_COMPILE_OPTIONS "")
endif()

# Many machines forbid io_uring, so Asio is not left out by chance: whoever builds gossipod by
# itself has to say so. It needs exceptions.
find_path(GOSSIPOD_ASIO_INCLUDE asio/io_context.hpp)
set(asio_found OFF)
if(EXISTS "${GOSSIPOD_ASIO_INCLUDE}/asio/io_context.hpp")
  set(asio_found ON)
endif()
if(GOSSIPOD_ASIO STREQUAL "AUTO")
  if(NOT GOSSIPOD_EXCEPTIONS)
    set(GOSSIPOD_ASIO OFF)
  elseif(PROJECT_IS_TOP_LEVEL)
    set(GOSSIPOD_ASIO ON)
  endif()
endif()
gossipod_part(ASIO ${asio_found} "no Asio body, for there are no headers of Asio (Debian: \
libasio-dev; elsewhere: -DGOSSIPOD_ASIO_INCLUDE=<folder>)")
if(GOSSIPOD_WITH_ASIO)
  target_include_directories(gossipod_options SYSTEM INTERFACE ${GOSSIPOD_ASIO_INCLUDE})
endif()

if(NOT GOSSIPOD_WITH_ASIO AND NOT GOSSIPOD_WITH_IO_URING AND NOT GOSSIPOD_OWN_LOOP)
  message(FATAL_ERROR "gossipod: without Asio and without liburing no member can start. Install "
    "one of them (Debian: libasio-dev; liburing-dev and pkg-config), and do not switch both off. "
    "Programs that bring their own event loop need neither: -DGOSSIPOD_OWN_LOOP=ON")
endif()

set(GOSSIPOD_WITH_OUTLETS OFF)
if(GOSSIPOD_COMMAND AND GOSSIPOD_WITH_ASIO)
  find_path(GOSSIPOD_BEAST_INCLUDE boost/beast/http/basic_parser.hpp)
  gossipod_part(OUTLETS "${GOSSIPOD_BEAST_INCLUDE}"
    "the agent serves no HTTP and DNS, for there is no Boost.Beast (Debian: libboost1.81-dev)")
endif()
