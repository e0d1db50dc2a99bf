# Other systems. The nightly tools/ports.sh covers more.
add_test(NAME tool_systems
  COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/systems_test.py ${CMAKE_COMMAND})
set_tests_properties(tool_systems PROPERTIES LABELS tool)
