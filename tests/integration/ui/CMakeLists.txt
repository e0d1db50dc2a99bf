# The status page in a browser, and its demo.
if(NOT GOSSIPOD_COMMAND)
  return()
endif()
set(Python3_EXECUTABLE ${GOSSIPOD_VENV_PYTHON})  # has Selenium
add_dependencies(tests_interop gossipod_venv)

gossipod_agent_test(interop_page interop page_test.py --screenshots ${CMAKE_CURRENT_BINARY_DIR})
gossipod_agent_test(interop_page_demo interop demo_test.py)
# These start many processes, which would starve other tests of CPU.
set_tests_properties(interop_page interop_page_demo PROPERTIES RUN_SERIAL ON)
