# Compatibility with what was released; see README.md.
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# ALONE: joined sources would hide a declaration that has moved to another header.
set(sources values_test.cc node_test.cc machine_test.cc)
if(GOSSIPOD_WITH_ASIO)
  list(APPEND sources asio_test.cc)
endif()
gossipod_test(released ALONE USES cluster SOURCES ${sources} LABELS integration)

set(sources serf_test.cc sharing_test.cc monitoring_test.cc additions_test.cc
            later_additions_test.cc state_test.cc)
if(GOSSIPOD_WITH_ASIO)
  list(APPEND sources asio_serf_test.cc)
endif()
gossipod_test(released_additions USES cluster SOURCES ${sources} LABELS integration)

# Needs spdlog, which only `make check` installs.
gossipod_test(released_adapters USES cluster SOURCES adapters_test.cc LABELS packages)
target_compile_definitions(released_adapters PRIVATE FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL)
set_target_properties(released_adapters PROPERTIES EXCLUDE_FROM_ALL TRUE)

function(released_c_test name options)
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE gossipod_options gossipod_capi)
  set_target_properties(${name} PROPERTIES C_STANDARD 11 GOSSIPOD_NOT_FUZZED ON)
  add_test(NAME ${name} COMMAND ${name} ${CMAKE_CURRENT_SOURCE_DIR}/${options})
  set_tests_properties(${name} PROPERTIES LABELS integration TIMEOUT 300)
  add_dependencies(tests_integration ${name})
endfunction()
released_c_test(released_c options.txt c_test.c c_declarations.c)
released_c_test(released_c_later serf_options.txt c_later_test.c c_later_declarations.c)

if(NOT GOSSIPOD_SANITIZE)
  add_test(NAME released_python
    COMMAND ${GOSSIPOD_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/python_test.py)
  add_test(NAME released_python_later
    COMMAND ${GOSSIPOD_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/python_later_test.py)
  set_tests_properties(released_python released_python_later PROPERTIES
    LABELS integration TIMEOUT 300 ENVIRONMENT PYTHONPATH=${PROJECT_BINARY_DIR}/python)
  add_dependencies(tests_integration gossipod_python)
endif()

if(TARGET gossipod_command)
  add_test(NAME released_command
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/command_test.py
            --command $<TARGET_FILE:gossipod_command>)
  add_test(NAME released_node
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/run_cases.py node_cases)
  set_tests_properties(released_command released_node PROPERTIES LABELS integration TIMEOUT 300
    ENVIRONMENT GOSSIPOD_COMMAND=$<TARGET_FILE:gossipod_command>)
  add_dependencies(tests_integration gossipod_command)
endif()

if(TARGET gossipod_command AND GOSSIPOD_WITH_ASIO)
  set(agent handler_cases agent_config_cases agent_setting_cases rpc_cases client_cases
            statsd_cases option_cases fleet_cases service_health_cases state_client_cases)
  set(outlets http_cases http_error_cases http_setting_cases prometheus_cases dns_name_cases
              service_route_cases state_route_cases)
  if(GOSSIPOD_WITH_RE2)
    list(APPEND agent filter_cases)
    list(APPEND outlets explain_reach_cases)
  endif()
  gossipod_agent_test(released_agent integration run_cases.py ${agent})
  if(GOSSIPOD_WITH_OUTLETS)
    gossipod_agent_test(released_outlets integration run_cases.py ${outlets})
  endif()
endif()

add_subdirectory(examples)
