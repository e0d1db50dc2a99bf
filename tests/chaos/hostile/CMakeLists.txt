# An attacker against five of our nodes and two of memberlist's: every story, for some seconds each.
# tools/soak.sh takes a minute for each.

# gossipod_hostile_test(name stories...): alone, since it takes all that one processor can do.
function(gossipod_hostile_test name)
  add_test(NAME ${name}
    COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/hostile_test.py
            --command $<TARGET_FILE:gossipod_command> --peer ${CMAKE_BINARY_DIR}/interop/peer
            ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 LABELS interop RUN_SERIAL ON)
endfunction()

if(GOSSIPOD_COMMAND)
  gossipod_hostile_test(hostile_keyed Keyed)
  gossipod_hostile_test(hostile_plain Plain)
  gossipod_hostile_test(hostile_end_of_numbers EndOfNumbers)
endif()
