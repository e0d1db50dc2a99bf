if(GOSSIPOD_EXAMPLES)
  add_test(NAME examples
    COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/examples_test.py
    ${PROJECT_BINARY_DIR}/examples)
  # Serial, because another test could take the port of a member that an example has stopped.
  set_tests_properties(examples PROPERTIES LABELS integration TIMEOUT 180 RUN_SERIAL ON)
  add_dependencies(tests_integration examples)
  if(GOSSIPOD_COMMAND)
    add_test(NAME snippets
      COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/snippets_test.py
      --examples ${PROJECT_BINARY_DIR}/examples --compiler ${CMAKE_CXX_COMPILER}
      --asio-include=$<$<BOOL:${GOSSIPOD_WITH_ASIO}>:${GOSSIPOD_ASIO_INCLUDE}>
      --command $<TARGET_FILE:gossipod_command>)
    set_tests_properties(snippets PROPERTIES LABELS integration TIMEOUT 180)
  endif()
endif()
if(GOSSIPOD_EXAMPLES AND GOSSIPOD_COMMAND)
  add_test(NAME capi_member
    COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/member_test.py
      ${PROJECT_BINARY_DIR}/examples $<TARGET_FILE_DIR:gossipod_command>)
  set_tests_properties(capi_member PROPERTIES LABELS integration TIMEOUT 180)
  add_dependencies(tests_integration
    example_member example_shards example_fleet_member example_fleet_member_cpp example_watch
    example_pong_node gossipod_command)
endif()
