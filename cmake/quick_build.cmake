# Build-time optimisations. Headers account for half of a source file's compile time.
#
# Each layer is a unity build. Test sources are joined in batches and share precompiled headers.
# With the option off, every source is compiled separately, which suits clang-tidy, finding missing
# includes, and editing one file repeatedly.
option(GOSSIPOD_QUICK_BUILD "Precompiled headers for tests, joined sources" ON)

# A build without tests is seldom repeated, so it merges the sources further: into three units for
# the library and three for the command. Each unit saved is one less pass over the common headers
# and their templates. Fewer units would leave cores idle and need too much memory.
set(gossipod_merged OFF)
if(GOSSIPOD_QUICK_BUILD AND NOT (GOSSIPOD_TESTS OR GOSSIPOD_FUZZ OR GOSSIPOD_SANITIZE))
  set(gossipod_merged ON)
  # Keeps an unoptimised build from emitting a function for each std::move and std::forward.
  target_compile_options(gossipod_options INTERFACE
    $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-ffold-simple-inlines>)
endif()
if(GOSSIPOD_QUICK_BUILD)  # skips garbage collections below 512 MiB, which most units exceed anyway
  target_compile_options(gossipod_options INTERFACE
    $<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=524288>)
endif()

# Only the release preset sets this, so a packager's optimisation level applies to all code.
set(GOSSIPOD_COLD_FLAGS "" CACHE STRING "Compiler flags for the command's parsers and clients")
mark_as_advanced(GOSSIPOD_COLD_FLAGS)

# gossipod_quick(target [SEPARATE]), after its options are known
#
# SEPARATE: in a build for tests, each source has its own object and uses precompiled headers. That
# is faster for a target of one source, and lets tools/mutants replace single objects.
function(gossipod_quick target)
  cmake_parse_arguments(PARSE_ARGV 1 quick "SEPARATE" "" "")
  set(joined OFF)
  if(GOSSIPOD_QUICK_BUILD AND (GOSSIPOD_SANITIZE OR NOT GOSSIPOD_TESTS OR NOT quick_SEPARATE))
    set(joined ON)
    # GCC treats the sources as headers, and warns if their types use anonymous namespaces.
    target_compile_options(${target} PRIVATE
      $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${joined} UNITY_BUILD_BATCH_SIZE 0)

  if(joined OR NOT GOSSIPOD_QUICK_BUILD OR NOT GOSSIPOD_EXCEPTIONS)
    return()
  endif()
  if(NOT TARGET gossipod_headers)
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/headers.cc CONTENT "")
    add_library(gossipod_headers OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/headers.cc)
    target_link_libraries(gossipod_headers PRIVATE gossipod_options)
    target_precompile_headers(gossipod_headers PRIVATE
      <algorithm> <array> <atomic> <chrono> <cstdint> <cstring> <deque> <functional> <map> <memory>
      <mutex> <optional> <span> <string> <string_view> <unordered_map> <utility> <variant> <vector>)
  endif()
  target_compile_options(${target} PRIVATE -fPIC)  # programs too, to match the precompiled headers
  target_precompile_headers(${target} REUSE_FROM gossipod_headers)
endfunction()

# gossipod_unity_test(target)
#
# Test sources are mostly headers and templates, so joining eight of them cuts compile time to a
# third. The batches have similar sizes. A source with its own compile options is left out.
function(gossipod_unity_test target)
  get_target_property(sources ${target} SOURCES)
  list(LENGTH sources count)
  if(NOT GOSSIPOD_QUICK_BUILD OR count LESS 2)
    return()
  endif()
  math(EXPR batches "(${count} + 7) / 8")
  math(EXPR size "(${count} + ${batches} - 1) / ${batches}")
  # A name in one file may shadow a name in another.
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${size}
    UNITY_BUILD_CODE_BEFORE_INCLUDE [[#pragma GCC diagnostic ignored "-Wshadow"]])
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()
