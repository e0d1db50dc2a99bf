# Compatibility with what was released; see README.md.
if(GOSSIPOD_COMMAND)
  gossipod_agent_test(released_files integration stored_files_test.py)
endif()

# The examples are built without a sanitizer's runtime.
if(GOSSIPOD_COMMAND AND NOT GOSSIPOD_SANITIZE)
  gossipod_agent_test(released_examples integration examples_test.py
    --folder ${CMAKE_CURRENT_BINARY_DIR}/examples --library $<TARGET_FILE:gossipod_library_shared>
    --python ${GOSSIPOD_VENV_PYTHON} --package ${PROJECT_BINARY_DIR}/python
    --asio-include=${GOSSIPOD_ASIO_INCLUDE} --cc ${CMAKE_C_COMPILER} --cxx ${CMAKE_CXX_COMPILER}
    --launcher ${CMAKE_CXX_COMPILER_LAUNCHER})
  # Serial, for the same reason as the test of today's examples.
  set_tests_properties(released_examples PROPERTIES TIMEOUT 900 RUN_SERIAL ON)
  add_dependencies(tests_integration gossipod_python)
endif()
