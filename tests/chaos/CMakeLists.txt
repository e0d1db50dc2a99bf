# Bad networks and bad machines on real sockets, in namespaces that nobody else sees. Each waits
# mostly. Where the kernel does not permit namespaces they say so and are skipped; .ci/run takes
# that for a failure.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(peer ${CMAKE_BINARY_DIR}/interop/peer)

function(gossipod_chaos_test name script)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 900 LABELS chaos SKIP_RETURN_CODE 77)
endfunction()

gossipod_chaos_test(chaos_sandbox sandbox_test.py)
if(TARGET gossipod_command)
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
  foreach(name completeness middlebox healing)
    gossipod_chaos_test(chaos_${name} ${name}_test.py --command $<TARGET_FILE:gossipod_command>)
  endforeach()
  # Long ones: to be begun first, and so side by side; each has to be over after five minutes.
  set_tests_properties(chaos_ours chaos_mixed chaos_detection chaos_completeness chaos_middlebox
    chaos_healing PROPERTIES COST 300 TIMEOUT 300)
endif()

if(TARGET gossipod_command AND TARGET contract)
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
