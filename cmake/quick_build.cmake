# What makes compiling quick; half of what a source of ours costs are headers.
#
# All sources of a layer are compiled as one. Test sources are joined in batches and share
# precompiled headers. With the option off, every source is compiled by itself: for clang-tidy, to
# find missing includes, or to edit one file repeatedly.
option(GOSSIPOD_QUICK_BUILD "Precompiled headers for tests, joined sources" ON)

# gossipod_quick(target [SEPARATE]), after its options are known
#
# SEPARATE: in a build for tests, each source has its own object and uses precompiled headers. That
# is faster for a target of one source, and lets tests/mutants replace single objects.
function(gossipod_quick target)
  cmake_parse_arguments(PARSE_ARGV 1 quick "SEPARATE" "" "")
  set(joined OFF)
  if(GOSSIPOD_QUICK_BUILD AND (GOSSIPOD_SANITIZE OR NOT GOSSIPOD_TESTS OR NOT quick_SEPARATE))
    set(joined ON)
    # GCC takes the sources for headers then, and wants nothing unnamed in their types.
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
  target_compile_options(${target} PRIVATE -fPIC)  # of programs too: the headers have to match
  target_precompile_headers(${target} REUSE_FROM gossipod_headers)
endfunction()

# gossipod_joined(sources name a.cc b.cc ...)
#
# Test sources are mostly headers and templates, so eight of them compiled as one take a third of
# the time. Each file's unnamed namespace gets a name of its own there, so files need not know of
# one another. A source with compile options of its own stays alone.
set(GOSSIPOD_JOIN_SCRIPT ${CMAKE_CURRENT_LIST_DIR}/join_sources.cmake)

function(gossipod_joined result name)
  set(alone "")
  foreach(source IN LISTS ARGN)
    get_source_file_property(options ${source} COMPILE_OPTIONS)
    if(options OR NOT GOSSIPOD_QUICK_BUILD)
      list(APPEND alone ${source})
    else()
      list(APPEND joined ${source})
    endif()
  endforeach()
  list(LENGTH joined count)
  if(count LESS 2)
    set(${result} ${ARGN} PARENT_SCOPE)
    return()
  endif()
  math(EXPR batches "(${count} + 7) / 8")
  math(EXPR size "(${count} + ${batches} - 1) / ${batches}")
  math(EXPR last "${batches} - 1")
  foreach(at RANGE ${last})
    math(EXPR begin "${at} * ${size}")
    list(SUBLIST joined ${begin} ${size} batch)
    set(output ${CMAKE_CURRENT_BINARY_DIR}/${name}_${at}.cc)
    list(TRANSFORM batch PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
    add_custom_command(OUTPUT ${output}
      COMMAND ${CMAKE_COMMAND} -DGOSSIPOD_BUILD=${CMAKE_BINARY_DIR} -P ${GOSSIPOD_JOIN_SCRIPT}
              ${output} ${batch}
      DEPENDS ${batch} ${GOSSIPOD_JOIN_SCRIPT}
      COMMENT "Joining the sources of ${name}" VERBATIM)
    # A name of one file may hide another file's here.
    set_source_files_properties(${output} PROPERTIES COMPILE_OPTIONS -Wno-shadow)
    list(APPEND alone ${output})
  endforeach()
  set(${result} ${alone} PARENT_SCOPE)
endfunction()
