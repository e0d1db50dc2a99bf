if(GOSSIPOD_EXAMPLES AND GOSSIPOD_COMMAND)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME capi_member
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/member_test.py
      ${PROJECT_BINARY_DIR}/examples $<TARGET_FILE_DIR:gossipod_command>)
  set_tests_properties(capi_member PROPERTIES LABELS integration TIMEOUT 180)
  add_dependencies(tests_integration
    example_member example_shards example_fleet_member example_fleet_member_cpp gossipod_command)
endif()
