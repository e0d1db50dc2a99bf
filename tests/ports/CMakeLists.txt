# Other systems. The nightly tools/ports.sh covers more.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME tool_systems
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/systems_test.py ${CMAKE_COMMAND})
set_tests_properties(tool_systems PROPERTIES LABELS tool)
