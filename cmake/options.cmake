# What is built, and how strictly. By itself cmake builds the library and the command; embedded in
# another project the library alone. The presets, which are for work on gossipod, add the rest.
include(GNUInstallDirs)

# Each of these needs its dependency unless it is OFF. See cmake/parts.cmake.
option(GOSSIPOD_ASIO "Asio backend and gossipod/asio.h" ON)
option(GOSSIPOD_IO_URING "io_uring backend (liburing); ignored except on Linux" ON)
option(GOSSIPOD_CARES "Host names as seeds (c-ares)" ON)
option(GOSSIPOD_RE2 "Serf tag filters (RE2)" ON)
option(GOSSIPOD_TLS "TLS transport and HTTPS checks (libssl)" ON)
option(GOSSIPOD_OWN_LOOP "Allow a build without an I/O backend, for a custom event loop" OFF)

option(GOSSIPOD_COMMAND "Build the gossipod command (Linux only)" ${gossipod_command_default})
option(GOSSIPOD_INSTALL "Include gossipod in cmake --install" ${PROJECT_IS_TOP_LEVEL})
option(GOSSIPOD_TESTS "Tests (need GoogleTest)" OFF)
option(GOSSIPOD_EXAMPLES "Examples: the target examples" ${PROJECT_IS_TOP_LEVEL})
option(GOSSIPOD_SIM "The simulator" ${GOSSIPOD_TESTS})
option(GOSSIPOD_FUZZ "Fuzz targets (needs Clang)" OFF)
option(GOSSIPOD_BENCH "Benchmarks" OFF)
option(GOSSIPOD_WERROR "Warnings are errors" OFF)
option(GOSSIPOD_STATIC_RUNTIME "Link libstdc++ statically, for hosts without the compiler" OFF)
option(GOSSIPOD_EXCEPTIONS "Build with exceptions and RTTI" ON)
set(GOSSIPOD_SANITIZE "" CACHE STRING "Sanitizers: address;undefined or thread")

# BUILD_SHARED_LIBS chooses one kind of library. Who has not set it gets both, which costs only a
# second link; as a part of another project the static one. The other kind is built if it is used.
if(NOT DEFINED BUILD_SHARED_LIBS AND PROJECT_IS_TOP_LEVEL)
  set(gossipod_kinds static shared)
elseif(BUILD_SHARED_LIBS)
  set(gossipod_kinds shared)
else()
  set(gossipod_kinds static)
endif()

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo or MinSizeRel" FORCE)
endif()

# ccache, where it is installed. Precompiled headers need the sloppiness; the folder and -g would
# otherwise keep another clone from finding what this one compiled. So would the locale, which a
# bare system does not set. ccache does not recognise GCC behind a wrapper script, and would then
# never reuse a precompiled header. Huge pages make Clang a tenth faster.
find_program(GOSSIPOD_CCACHE ccache)
mark_as_advanced(GOSSIPOD_CCACHE)
if(PROJECT_IS_TOP_LEVEL AND GOSSIPOD_CCACHE AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime,locale
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1 ${GOSSIPOD_CCACHE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(INSERT CMAKE_CXX_COMPILER_LAUNCHER 1 CCACHE_COMPILERTYPE=gcc)
  endif()
endif()

if(GOSSIPOD_EXAMPLES OR GOSSIPOD_TESTS)
  # The C compiler gets the options of the C++ compiler, so it must be of the same family.
  if(NOT CMAKE_C_COMPILER AND CMAKE_CXX_COMPILER MATCHES "(.*)clang\\+\\+(.*)")
    set(CMAKE_C_COMPILER ${CMAKE_MATCH_1}clang${CMAKE_MATCH_2})
  endif()
  enable_language(C)
endif()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and scanning prevents unity builds
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)

# Clang uses the newest GCC library that it finds, which may be too old.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  include(CheckIncludeFileCXX)
  check_include_file_cxx(print GOSSIPOD_HAS_CXX23_LIBRARY)
  if(NOT GOSSIPOD_HAS_CXX23_LIBRARY)
    unset(GOSSIPOD_HAS_CXX23_LIBRARY CACHE)
    message(FATAL_ERROR "gossipod needs a C++23 standard library, such as that of GCC 16. Add "
      "--gcc-install-dir=<folder> to CMAKE_CXX_FLAGS. See docs/building.md")
  endif()
endif()

# Everything of ours is compiled with these; users' targets are not touched.
add_library(gossipod_options INTERFACE)
target_compile_options(gossipod_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion $<$<BOOL:${GOSSIPOD_WERROR}>:-Werror>)
# Unity builds include sources by absolute path. In __FILE__ that path would reach assertion
# messages, and ccache would treat the same source in another clone as different.
target_compile_options(gossipod_options INTERFACE -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
# Lets the linker drop unused code with --gc-sections.
target_compile_options(gossipod_options INTERFACE
  "$<$<NOT:$<CONFIG:Debug,RelWithDebInfo>>:-ffunction-sections;-fdata-sections>")
# The runtime's symbols stay hidden, because the process may load the system's libstdc++ too. The
# unwinder stays shared, because exceptions pass between both. -lgcc supplies the helpers that an
# older libgcc_s lacks, so it must follow all that needs them: these are libraries, not options.
set(gossipod_static_runtime "")
if(GOSSIPOD_STATIC_RUNTIME AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(gossipod_static_runtime
    -static-libstdc++ -Wl,--exclude-libs,libstdc++.a -l:libstdc++.a -lgcc)
endif()
if(NOT GOSSIPOD_EXCEPTIONS)
  target_compile_options(gossipod_options INTERFACE -fno-exceptions -fno-rtti)
endif()
foreach(sanitizer IN LISTS GOSSIPOD_SANITIZE)
  target_compile_options(gossipod_options INTERFACE
    -fsanitize=${sanitizer} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(gossipod_options INTERFACE -fsanitize=${sanitizer})
  if(sanitizer STREQUAL "thread")  # GCC warns of Asio's fences; its queues have locks besides
    target_compile_options(gossipod_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
  endif()
endforeach()
# UBSan makes functions very large. Clang's fast instruction selector and register allocator compile
# them much sooner, with the same checks. ccache would read a single dash as the option -o.
if("undefined" IN_LIST GOSSIPOD_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_compile_options(gossipod_options INTERFACE
    "SHELL:-mllvm -fast-isel" "SHELL:-mllvm --optimize-regalloc=0")
endif()
if(GOSSIPOD_FUZZ)  # so that the fuzzer sees which way the library's code went
  target_compile_options(gossipod_options INTERFACE
    $<$<NOT:$<BOOL:$<TARGET_PROPERTY:GOSSIPOD_NOT_FUZZED>>>:-fsanitize=fuzzer-no-link>)
endif()
