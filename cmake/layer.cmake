# gossipod_layer(wire UNIT protocol USES base SOURCES a.cc b.cc
#                [SERF_SOURCES c.cc] [LINKS ZLIB::ZLIB] [DEFINES NAME])
#
# One folder of src = one target = one namespace. What is not under USES does not link, and
# tools/tidy.py holds the includes to the same list. The layer's objects also become part of the
# library that users get.
#
# In a merged build (see quick_build.cmake), the layers share one target, and those with the same
# UNIT share a translation unit. SERF_SOURCES always go to the unit "serf", so that a program
# without a Serf member links neither that layer nor RE2.
function(gossipod_layer name)
  cmake_parse_arguments(PARSE_ARGV 1 layer "" "UNIT" "USES;SOURCES;SERF_SOURCES;LINKS;DEFINES")
  set(archive gossipod_${name})
  if(gossipod_merged)
    set(archive gossipod_layers)
  endif()
  set(objects ${archive}_objects)
  if(NOT TARGET ${archive})
    gossipod_layer_targets(${archive} ${objects})
  endif()

  target_sources(${objects} PRIVATE ${layer_SOURCES} ${layer_SERF_SOURCES})
  set_property(SOURCE ${layer_SOURCES} TARGET_DIRECTORY ${objects}
    PROPERTY UNITY_GROUP ${layer_UNIT})
  set_property(SOURCE ${layer_SERF_SOURCES} TARGET_DIRECTORY ${objects} PROPERTY UNITY_GROUP serf)
  target_compile_definitions(${objects} PRIVATE ${layer_DEFINES})
  target_link_libraries(${objects} PUBLIC ${layer_LINKS})
  target_link_libraries(${archive} PUBLIC ${layer_LINKS})
  set_property(GLOBAL APPEND PROPERTY gossipod_links ${layer_LINKS})

  if(gossipod_merged)
    add_library(gossipod_${name} ALIAS ${archive})
  else()
    list(TRANSFORM layer_USES PREPEND gossipod_)
    target_link_libraries(${archive} PUBLIC ${layer_USES})
  endif()
endfunction()

# Creates an empty object library, and an archive of its objects for tests and programs to link.
function(gossipod_layer_targets archive objects)
  add_library(${objects} OBJECT)
  target_link_libraries(${objects} PRIVATE gossipod_options)
  target_compile_definitions(${objects} PRIVATE GOSSIPOD_BUILDING)
  if(archive STREQUAL "gossipod_swim")  # the layer that tools/mutants changes
    gossipod_quick(${objects} SEPARATE)
  else()
    gossipod_quick(${objects})
  endif()
  set_target_properties(${objects} PROPERTIES UNITY_BUILD_MODE GROUP)
  set_property(GLOBAL APPEND PROPERTY gossipod_objects ${objects})

  add_library(${archive} STATIC EXCLUDE_FROM_ALL $<TARGET_OBJECTS:${objects}>)
  set_target_properties(${archive} PROPERTIES LINKER_LANGUAGE CXX)
  foreach(target ${objects} ${archive})
    target_include_directories(${target} PUBLIC ${PROJECT_SOURCE_DIR}/include
                                                ${PROJECT_SOURCE_DIR}/src)
  endforeach()
endfunction()

# gossipod_test(unit_wire USES wire SOURCES lzw_test.cc ...
#               [LABELS unit] [TIMEOUT 120] [BODIES asio] [ALONE] [OPTIMISED])
#
# One test program = one ctest entry, or, given bodies, one entry for each (tests/support/body.h):
# integration_pair.asio. Labels choose what the sanitizers run: see the Makefile.
function(gossipod_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test "ALONE;OPTIMISED" "TIMEOUT"
    "USES;SOURCES;LINKS;LABELS;BODIES")
  if(NOT test_TIMEOUT)
    set(test_TIMEOUT 300)
  endif()
  # The timeout ends a test that hangs. Sanitizers make simulations up to ten times slower.
  if(GOSSIPOD_SANITIZE)
    math(EXPR test_TIMEOUT "2 * ${test_TIMEOUT}")
  endif()
  set(headers gossipod_test_headers)
  set(options "")
  # Optimising a test's own code takes longer than running it, except for simulations and for tests
  # marked OPTIMISED. The library under test is always optimised.
  if(NOT test_OPTIMISED AND NOT test_LABELS MATCHES "scenario|theory")
    set(headers gossipod_unit_headers)
    set(options -O0)
  endif()
  # What nearly every test includes, read once for all of them.
  if(GOSSIPOD_QUICK_BUILD AND NOT TARGET ${headers})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/test_headers.cc CONTENT "")
    add_library(${headers} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/test_headers.cc)
    target_link_libraries(${headers} PRIVATE gossipod_options GTest::gtest_main)
    target_compile_options(${headers} PRIVATE -fPIE ${options})
    set_target_properties(${headers} PROPERTIES GOSSIPOD_NOT_FUZZED ON)
    target_precompile_headers(${headers} PRIVATE
      <gtest/gtest.h> <algorithm> <array> <atomic> <chrono> <cstdint> <cstdio> <deque> <functional>
      <map> <memory> <optional> <set> <span> <string> <string_view> <thread> <utility> <variant>
      <vector>)
  endif()
  add_executable(${name} ${test_SOURCES})
  if(NOT test_ALONE)
    gossipod_unity_test(${name})
  endif()
  target_compile_options(${name} PRIVATE ${options})
  set_target_properties(${name} PROPERTIES GOSSIPOD_NOT_FUZZED ON)
  target_link_libraries(${name} PRIVATE gossipod_options ${test_LINKS} GTest::gtest_main)
  if(GOSSIPOD_QUICK_BUILD)
    target_precompile_headers(${name} REUSE_FROM ${headers})
  endif()
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/tests
                                             ${CMAKE_CURRENT_SOURCE_DIR})
  foreach(used IN LISTS test_USES)
    target_link_libraries(${name} PRIVATE gossipod_${used})
  endforeach()
  # The linker keeps the first copy of an inline function. Sanitizers make the test's unoptimised
  # copies very slow, so the layers that simulations use most come first.
  if(GOSSIPOD_SANITIZE AND test_USES MATCHES "swim|session|serf|cluster")
    foreach(layer base wire swim)
      target_link_options(${name} PRIVATE $<TARGET_OBJECTS:gossipod_${layer}_objects>)
    endforeach()
  endif()
  # The output has only failures, so that a shortened log shows them. tools/ran.py reads the XML.
  set(report --gtest_brief=1 --gtest_output=xml:${PROJECT_BINARY_DIR}/gtest/${name})
  if(test_BODIES)
    target_link_libraries(${name} PRIVATE gossipod_test_body)
    foreach(body IN LISTS test_BODIES)
      add_test(NAME ${name}.${body} COMMAND ${name} ${report}.${body}.xml)
      set_tests_properties(${name}.${body} PROPERTIES
        ENVIRONMENT GOSSIPOD_TEST_BODY=${body} SKIP_RETURN_CODE 77)
      list(APPEND entries ${name}.${body})
    endforeach()
  else()
    add_test(NAME ${name} COMMAND ${name} ${report}.xml)
    set(entries ${name})
  endif()
  set_tests_properties(${entries} PROPERTIES TIMEOUT ${test_TIMEOUT} LABELS "${test_LABELS}")
  foreach(label IN LISTS test_LABELS)
    gossipod_label(${label})
    add_dependencies(tests_${label} ${name})
  endforeach()
endfunction()

# The target tests_<label> builds all test programs with that label, and nothing else: so the
# sanitizers compile only what they run.
function(gossipod_label label)
  if(NOT TARGET tests_${label})
    add_custom_target(tests_${label})
  endif()
endfunction()

# gossipod_fuzz(fuzz_packet USES session SOURCES fuzz_packet.cc)
#
# One entry point = one libFuzzer program, built into fuzz/bin, where tools/fuzz.sh finds it. Its
# first inputs are fuzz/corpus/<name>/, if that exists.
function(gossipod_fuzz name)
  cmake_parse_arguments(PARSE_ARGV 1 fuzz "" "" "USES;SOURCES;LINKS")
  add_executable(${name} ${fuzz_SOURCES})
  target_link_libraries(${name} PRIVATE gossipod_options ${fuzz_LINKS})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
  foreach(used IN LISTS fuzz_USES)
    target_link_libraries(${name} PRIVATE gossipod_${used})
  endforeach()
  set_target_properties(${name} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/fuzz/bin)
  if(NOT TARGET fuzz_targets)
    add_custom_target(fuzz_targets)
  endif()
  add_dependencies(fuzz_targets ${name})
endfunction()

# gossipod_bench(wire_bench USES wire SOURCES wire_bench.cc)
#
# One question = one Google Benchmark program, built into bench/bin, where bench/run.py finds it.
function(gossipod_bench name)
  cmake_parse_arguments(PARSE_ARGV 1 bench "" "" "USES;SOURCES;LINKS")
  add_executable(${name} ${bench_SOURCES})
  target_link_libraries(${name} PRIVATE gossipod_options ${bench_LINKS} benchmark::benchmark_main)
  foreach(used IN LISTS bench_USES)
    target_link_libraries(${name} PRIVATE gossipod_${used})
  endforeach()
  set_target_properties(${name} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bench/bin)
endfunction()
