# The examples as they were at the release. One that is still the same is built and run as today's;
# the others are built from here, and run by the same test.
set(programs consistent_hashing custom_broadcast_queue custom_transport events hello metadata
             own_loop ping_node pong_node watch)
if(GOSSIPOD_ASIO_COROUTINES)
  list(APPEND programs coroutine)
endif()
set(built ${PROJECT_BINARY_DIR}/released_examples)
set(changed "")
foreach(name IN LISTS programs)
  set(differs OFF)
  file(STRINGS ${name}.cc headers REGEX "^#include \"")
  list(TRANSFORM headers REPLACE "^#include \"(.*)\".*" "\\1")
  foreach(file ${name}.cc ${headers})
    set(today ${PROJECT_SOURCE_DIR}/examples/${file})
    if(EXISTS ${today})
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${today})
    endif()
    execute_process(
      COMMAND ${CMAKE_COMMAND} -E compare_files ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${today}
      RESULT_VARIABLE result OUTPUT_QUIET ERROR_QUIET)
    if(result)
      set(differs ON)
    endif()
  endforeach()
  if(differs)
    add_executable(released_${name} ${name}.cc)
    target_link_libraries(released_${name} PRIVATE gossipod_options gossipod_cluster)
    gossipod_quick(released_${name} SEPARATE)
    set_target_properties(released_${name} PROPERTIES
      OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${built})
    list(APPEND changed released_${name})
  endif()
endforeach()
if(changed AND GOSSIPOD_EXAMPLES)
  add_dependencies(tests_integration ${changed} examples)
  add_test(NAME released_examples
    COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/tests/examples/examples_test.py
            ${built} ${PROJECT_BINARY_DIR}/examples)
  set_tests_properties(released_examples PROPERTIES LABELS integration TIMEOUT 180 RUN_SERIAL ON)
endif()
