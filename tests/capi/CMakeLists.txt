gossipod_test(capi
  USES capi
  SOURCES callbacks_test.cc errors_test.cc fork_test.cc node_test.cc operations_test.cc
          options_test.cc serf_test.cc state_test.cc
  LABELS unit threads)
target_compile_definitions(capi PRIVATE
  GOSSIPOD_CONFIG_HEADER="${PROJECT_SOURCE_DIR}/include/gossipod/config.h")
gossipod_test(capi_memory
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
  add_dependencies(capi capi_example_as_cpp)
endif()
if(GOSSIPOD_EXAMPLES AND GOSSIPOD_COMMAND)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME capi_member
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/member_test.py
      ${PROJECT_BINARY_DIR}/examples $<TARGET_FILE_DIR:gossipod_command>)
  set_tests_properties(capi_member PROPERTIES LABELS integration TIMEOUT 180)
  add_dependencies(tests_integration
    example_member example_shards example_fleet_member example_fleet_member_cpp gossipod_command)
endif()
