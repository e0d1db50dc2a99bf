if(GOSSIPOD_EXAMPLES)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME examples
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/examples_test.py
    ${PROJECT_BINARY_DIR}/examples)
  # Serial, because another test could take the port of a member that an example has stopped.
  set_tests_properties(examples PROPERTIES LABELS integration TIMEOUT 180 RUN_SERIAL ON)
  add_dependencies(tests_integration examples)
  if(GOSSIPOD_COMMAND)
    add_test(NAME snippets
      COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/snippets_test.py
      --examples ${PROJECT_BINARY_DIR}/examples --compiler ${CMAKE_CXX_COMPILER}
      --asio-include=$<$<BOOL:${GOSSIPOD_WITH_ASIO}>:${GOSSIPOD_ASIO_INCLUDE}>
      --command $<TARGET_FILE:gossipod_command>)
    set_tests_properties(snippets PROPERTIES LABELS integration TIMEOUT 180)
  endif()
endif()
