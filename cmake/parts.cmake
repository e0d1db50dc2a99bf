# Finds gossipod's dependencies. One message at the end lists all missing ones and how to get them.
set(gossipod_missing "")

# gossipod_need(CLI11 libcli11-dev "Without the command: -DGOSSIPOD_COMMAND=OFF" [version])
macro(gossipod_need name package otherwise)
  find_package(${name} ${ARGN} QUIET)
  if(NOT ${name}_FOUND)
    string(JOIN " " needed ${name} ${ARGN})
    string(APPEND gossipod_missing "\n  * ${needed} (Debian: ${package}). ${otherwise}")
  endif()
endmacro()

gossipod_need(OpenSSL libssl-dev "" 3)
gossipod_need(ZLIB zlib1g-dev "")
set(without_command "Without the command: -DGOSSIPOD_COMMAND=OFF")
if(GOSSIPOD_COMMAND)
  gossipod_need(CLI11 libcli11-dev "${without_command}")
endif()
if(GOSSIPOD_TESTS OR GOSSIPOD_SIM)
  gossipod_need(nlohmann_json nlohmann-json3-dev "")
elseif(GOSSIPOD_COMMAND)
  gossipod_need(nlohmann_json nlohmann-json3-dev "${without_command}")
endif()
if(GOSSIPOD_TESTS)
  gossipod_need(GTest libgtest-dev "Without tests: -DGOSSIPOD_TESTS=OFF")
  gossipod_need(Python3 python3 "Without tests: -DGOSSIPOD_TESTS=OFF" 3.15)
  # Some tests need packages from PyPI. They use this interpreter and depend on this target.
  set(GOSSIPOD_VENV_PYTHON ${PROJECT_SOURCE_DIR}/build/python/venv/bin/python)
  add_custom_target(gossipod_venv COMMAND ${PROJECT_SOURCE_DIR}/python/venv.sh >/dev/null)
endif()
find_package(Threads REQUIRED)
find_package(PkgConfig QUIET)

# gossipod_part(CARES <found> <the dependency, its purpose and its package>)
#
# Declares an optional component. The option GOSSIPOD_CARES requires it, and GOSSIPOD_WITH_CARES
# says whether it is built.
function(gossipod_part part found dependency)
  string(TOUPPER "${GOSSIPOD_${part}}" wanted)
  if(NOT wanted MATCHES "^(ON|YES|TRUE|Y|1|OFF|NO|FALSE|N|0)$")
    message(FATAL_ERROR "GOSSIPOD_${part} is \"${GOSSIPOD_${part}}\"; it must be ON or OFF")
  endif()
  set(GOSSIPOD_WITH_${part} OFF PARENT_SCOPE)
  if(wanted AND found)
    set(GOSSIPOD_WITH_${part} ON PARENT_SCOPE)
  elseif(wanted)
    set(gossipod_missing
      "${gossipod_missing}\n  * ${dependency}. To do without: -DGOSSIPOD_${part}=OFF" PARENT_SCOPE)
  endif()
endfunction()

set(liburing_MODULE_NAME liburing)
set(cares_MODULE_NAME libcares)
set(re2_MODULE_NAME re2)
if(PKG_CONFIG_FOUND)
  pkg_check_modules(liburing QUIET IMPORTED_TARGET "${liburing_MODULE_NAME}>=2.3")
  pkg_check_modules(cares QUIET IMPORTED_TARGET ${cares_MODULE_NAME})
  if(GOSSIPOD_RE2)  # pkgconf 1.8 takes half a minute for an RE2 that depends on Abseil
    pkg_check_modules(re2 QUIET IMPORTED_TARGET ${re2_MODULE_NAME})
  endif()
endif()
set(GOSSIPOD_WITH_IO_URING OFF)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  gossipod_part(IO_URING "${liburing_FOUND}"
    "liburing 2.3, for the io_uring backend (Debian: liburing-dev and pkg-config)")
endif()
gossipod_part(CARES "${cares_FOUND}"
  "c-ares, for host names (Debian: libc-ares-dev and pkg-config)")
gossipod_part(RE2 "${re2_FOUND}" "RE2, for Serf's tag filters (Debian: libre2-dev and pkg-config)")
set(libssl_found OFF)
if(TARGET OpenSSL::SSL)
  set(libssl_found ON)
endif()
gossipod_part(TLS ${libssl_found} "OpenSSL's libssl, for TLS and HTTPS checks (Debian: libssl-dev)")
if(TARGET PkgConfig::re2)  # some versions ask for -std=c++11
  set_property(TARGET PkgConfig::re2 PROPERTY INTERFACE_COMPILE_OPTIONS "")
endif()

if(GOSSIPOD_ASIO AND NOT GOSSIPOD_EXCEPTIONS)
  message(FATAL_ERROR "gossipod: the Asio backend needs exceptions, and containers often block "
    "io_uring. Set -DGOSSIPOD_EXCEPTIONS=ON. To do without: -DGOSSIPOD_ASIO=OFF")
endif()
find_path(GOSSIPOD_ASIO_INCLUDE asio/io_context.hpp)
set(asio_found OFF)
if(EXISTS "${GOSSIPOD_ASIO_INCLUDE}/asio/io_context.hpp")
  set(asio_found ON)
endif()
gossipod_part(ASIO ${asio_found} "Asio, for the backend that also runs where io_uring is blocked \
(Debian: libasio-dev; elsewhere: -DGOSSIPOD_ASIO_INCLUDE=<folder>)")
if(GOSSIPOD_WITH_ASIO)
  target_include_directories(gossipod_options SYSTEM INTERFACE ${GOSSIPOD_ASIO_INCLUDE})
  # Asio 1.22 does not detect Clang's coroutines.
  target_compile_definitions(gossipod_options INTERFACE
    $<$<CXX_COMPILER_ID:Clang>:ASIO_HAS_CO_AWAIT=1>)
endif()

if(GOSSIPOD_COMMAND)
  if(NOT GOSSIPOD_ASIO)
    message(FATAL_ERROR "gossipod: the command needs Asio. Set -DGOSSIPOD_ASIO=ON. "
      "${without_command}")
  endif()
  find_path(GOSSIPOD_BEAST_INCLUDE boost/beast/http/parser.hpp)
  if(NOT GOSSIPOD_BEAST_INCLUDE)
    string(APPEND gossipod_missing
      "\n  * Boost.Beast (Debian: libboost-dev). ${without_command}")
  endif()
endif()

if(NOT gossipod_missing STREQUAL "")
  message(FATAL_ERROR "gossipod: dependencies are missing. Install them, or give their path with "
    "-DCMAKE_PREFIX_PATH=<folder>.${gossipod_missing}")
endif()

if(NOT GOSSIPOD_WITH_ASIO AND NOT GOSSIPOD_WITH_IO_URING AND NOT GOSSIPOD_OWN_LOOP)
  message(FATAL_ERROR "gossipod: an I/O backend is required. Install and enable Asio or liburing "
    "(Debian: libasio-dev, or liburing-dev and pkg-config). If your program provides its own "
    "event loop, set -DGOSSIPOD_OWN_LOOP=ON")
endif()
