foreach(label unit golden scenario theory conformance integration interop chaos fault tool threads
        packages builds style)
  gossipod_label(${label})
endforeach()

# The bodies on sockets that this build has.
set(gossipod_bodies "")
if(GOSSIPOD_WITH_ASIO)
  list(APPEND gossipod_bodies asio)
endif()
if(GOSSIPOD_WITH_IO_URING)
  list(APPEND gossipod_bodies io_uring)
endif()

# A command prefix that lets a script import the package tests/support.
set(with_support env PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR})
set(run_python ${with_support} ${Python3_EXECUTABLE} -B)

# gossipod_python_test(name label script.py arguments...)
function(gossipod_python_test name label script)
  add_test(NAME ${name}
    COMMAND ${with_support} ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 LABELS ${label} SKIP_RETURN_CODE 77)
endfunction()

# The same for a test of the command, which support/agents.py finds in the environment.
function(gossipod_agent_test name label script)
  gossipod_python_test(${ARGV})
  set_tests_properties(${name} PROPERTIES
    ENVIRONMENT GOSSIPOD_COMMAND=$<TARGET_FILE:gossipod_command>)
  add_dependencies(tests_${label} gossipod_command)
endfunction()

add_subdirectory(support)
add_subdirectory(unit)
add_subdirectory(golden)
add_subdirectory(scenario)
add_subdirectory(interop)  # before the folders that use its peer
add_subdirectory(integration)
add_subdirectory(chaos)
add_subdirectory(distribution)
add_subdirectory(examples)
add_subdirectory(released)
