gossipod_test(unit_capi
  USES capi
  SOURCES batches_test.cc callbacks_test.cc constants_test.cc errors_test.cc fork_test.cc
          node_test.cc operations_test.cc options_test.cc serf/serf_test.cc state_test.cc
  LABELS unit threads)
target_compile_definitions(unit_capi PRIVATE
  GOSSIPOD_CONFIG_HEADER="${PROJECT_SOURCE_DIR}/include/gossipod/config.h")
gossipod_test(unit_capi_memory
  USES capi
  SOURCES memory_test.cc
  LABELS unit)

# Also compile the C99 example as C++.
if(GOSSIPOD_EXAMPLES)
  set(example ${PROJECT_SOURCE_DIR}/examples/member.c)
  set_source_files_properties(${example} PROPERTIES LANGUAGE CXX)
  add_library(capi_example_as_cpp OBJECT ${example})
  target_link_libraries(capi_example_as_cpp PRIVATE gossipod_options)
  target_include_directories(capi_example_as_cpp PRIVATE ${PROJECT_SOURCE_DIR}/include)
  add_dependencies(unit_capi capi_example_as_cpp)
endif()
