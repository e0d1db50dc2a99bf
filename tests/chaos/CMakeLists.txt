# Bad networks and bad machines on real sockets, in namespaces that nobody else sees. Each waits
# mostly. Where the kernel does not permit namespaces they say so and are skipped; .ci/run takes
# that for a failure.
set(peer ${CMAKE_BINARY_DIR}/interop/peer)

function(gossipod_chaos_test name script)
  gossipod_python_test(${name} chaos ${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 900)
endfunction()

gossipod_python_test(chaos_judge tool chaos_judge_test.py)
set_tests_properties(chaos_judge PROPERTIES TIMEOUT 120)
gossipod_chaos_test(chaos_sandbox sandbox_test.py)
if(GOSSIPOD_COMMAND)
  add_dependencies(tests_chaos gossipod_command)
  foreach(whose ours mixed)
    gossipod_chaos_test(chaos_${whose} chaos_test.py
      --whose ${whose} --command $<TARGET_FILE:gossipod_command> --peer ${peer})
  endforeach()
  foreach(body IN LISTS gossipod_bodies)
    gossipod_chaos_test(chaos_address.${body} address_test.py
      --command $<TARGET_FILE:gossipod_command> --peer ${peer} --transport ${body})
  endforeach()
  gossipod_chaos_test(chaos_detection detection_test.py --command $<TARGET_FILE:gossipod_command>)
  foreach(name completeness middlebox healing slow_link dropped_units)
    gossipod_chaos_test(chaos_${name} ${name}_test.py --command $<TARGET_FILE:gossipod_command>)
  endforeach()
  # Long ones: to be begun first, and so side by side; each has to be over after five minutes.
  set_tests_properties(chaos_ours chaos_mixed chaos_detection chaos_completeness chaos_middlebox
    chaos_healing PROPERTIES COST 300 TIMEOUT 300)
endif()

if(GOSSIPOD_COMMAND AND GOSSIPOD_SIM)
  add_executable(contract_member contract/member.cc)
  set_target_properties(contract_member PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  target_link_libraries(contract_member
    PRIVATE gossipod_options gossipod_cluster nlohmann_json::nlohmann_json)
  add_dependencies(tests_chaos contract_member contract)
  gossipod_chaos_test(chaos_contract contract/contract_test.py --peer ${peer}
    --build $<TARGET_FILE_DIR:contract_member> --checker $<TARGET_FILE:contract>
    --histories ${CMAKE_BINARY_DIR}/histories)
  set_tests_properties(chaos_contract PROPERTIES COST 300)
endif()
if(TARGET gossipod_interop_peer)
  add_dependencies(tests_chaos gossipod_interop_peer)
endif()

add_subdirectory(hostile)
