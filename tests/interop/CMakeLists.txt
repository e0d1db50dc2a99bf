# Real peers: Debian's memberlist (a small Go program of ours on it) and Debian's serf. Both are in
# tools/deps.sh, so a test whose peer is not there fails, and says what to install.
find_program(GOSSIPOD_DEBIAN_GO go PATHS /usr/bin /usr/lib/go-1.19/bin NO_DEFAULT_PATH)
find_program(GOSSIPOD_SERF serf)
set(gocode /usr/share/gocode)
set(interop_folder ${CMAKE_CURRENT_SOURCE_DIR})
set(peer ${CMAKE_BINARY_DIR}/interop/peer)

if(GOSSIPOD_DEBIAN_GO AND EXISTS ${gocode}/src/github.com/hashicorp/memberlist)
  file(GLOB peer_sources CONFIGURE_DEPENDS ${interop_folder}/peer/*.go)
  add_custom_command(
    OUTPUT ${peer}
    COMMAND ${CMAKE_COMMAND} -E env GO111MODULE=off GOPATH=${gocode} GOFLAGS=
            GOCACHE=${CMAKE_BINARY_DIR}/interop/cache
            ${GOSSIPOD_DEBIAN_GO} build -tags no_labels -o ${peer} .
    DEPENDS ${peer_sources}
    WORKING_DIRECTORY ${interop_folder}/peer
    COMMENT "Building the Go peer on Debian's memberlist"
    VERBATIM)
  add_custom_target(gossipod_interop_peer ALL DEPENDS ${peer})
  add_dependencies(tests_interop gossipod_interop_peer)
endif()

# Our command with a delegate, for what only a program on the library can do.
if(GOSSIPOD_COMMAND)
  add_executable(gossipod_interop_node ours/node.cc)
  set_target_properties(gossipod_interop_node PROPERTIES
    OUTPUT_NAME ours RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/interop)
  target_link_libraries(gossipod_interop_node PRIVATE gossipod_options gossipod_app)
  add_dependencies(tests_interop gossipod_interop_node)
endif()

add_executable(gossipod_interop_state_member ours/state_member.cc)
set_target_properties(gossipod_interop_state_member PROPERTIES
  OUTPUT_NAME state_member RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/interop)
target_link_libraries(gossipod_interop_state_member PRIVATE gossipod_options gossipod_cluster)
add_dependencies(tests_interop gossipod_interop_state_member)

# gossipod_interop_test(name script.py arguments...): waits mostly, so ctest may run others beside.
function(gossipod_interop_test name script)
  gossipod_python_test(${name} interop ${script} ${ARGN})
endfunction()

gossipod_interop_test(interop_harness memberlist_test.py
  --seed peer --joiner peer --peer ${peer})
gossipod_interop_test(interop_state state_test.py
  --member $<TARGET_FILE:gossipod_interop_state_member> --peer ${peer} --serf "${GOSSIPOD_SERF}")
if(GOSSIPOD_COMMAND)
  add_dependencies(tests_interop gossipod_command)
  add_dependencies(tests_integration gossipod_command)
  set(command $<TARGET_FILE:gossipod_command>)
  set(best auto)
  # On every body; the longest of them, the matrix, on the last one only, which is the fastest.
  foreach(body IN LISTS gossipod_bodies)
    set(best ${body})
    gossipod_interop_test(interop_we_join_memberlist.${body} memberlist_test.py
      --seed peer --joiner ours --peer ${peer} --command ${command} --transport ${body})
    gossipod_interop_test(interop_memberlist_joins_us.${body} memberlist_test.py
      --seed ours --joiner peer --peer ${peer} --command ${command} --transport ${body})
    # Among ourselves: the same stories.
    gossipod_interop_test(integration_stories.${body} memberlist_test.py
      --seed ours --joiner ours --command ${command} --transport ${body})
    set_tests_properties(integration_stories.${body} PROPERTIES LABELS integration)
    gossipod_interop_test(interop_serf.${body} serf_test.py
      --serf "${GOSSIPOD_SERF}" --command ${command} --transport ${body})
    list(APPEND transports --transport ${body})
  endforeach()
  # All bodies at the same time: it waits for deaths and for splits to heal.
  gossipod_interop_test(interop_faults faults_test.py --peer ${peer} --command ${command}
    ${transports})
  set_tests_properties(interop_faults PROPERTIES TIMEOUT 600)
  gossipod_interop_test(interop_matrix matrix_test.py
    --peer ${peer} --ours $<TARGET_FILE:gossipod_interop_node> --transport ${best})
  if(GOSSIPOD_WITH_ASIO AND GOSSIPOD_EXAMPLES AND NOT GOSSIPOD_SANITIZE)
    block()
      string(APPEND with_support :${PROJECT_BINARY_DIR}/python)
      gossipod_interop_test(interop_fleet fleet_test.py
        --command ${command} --serf "${GOSSIPOD_SERF}" --python ${GOSSIPOD_VENV_PYTHON}
        --cpp $<TARGET_FILE:example_fleet_member_cpp> --c $<TARGET_FILE:example_fleet_member>)
    endblock()
    add_dependencies(tests_interop example_fleet_member example_fleet_member_cpp gossipod_python)
  endif()
  gossipod_interop_test(interop_alertmanager alertmanager_test.py --command ${command}
    $<$<BOOL:${GOSSIPOD_WITH_TLS}>:--tls>)
  gossipod_interop_test(interop_fallback fallback_test.py
    --command ${command} --peer ${peer} --serf "${GOSSIPOD_SERF}")
endif()

add_subdirectory(serf)
