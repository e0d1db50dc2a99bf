# `gossipod agent` and its clients. They need Asio; without it only what the other commands use of
# this folder is built.

add_library(gossipod_agent STATIC event_json.cc local_socket.cc text.cc)
target_link_libraries(gossipod_agent PRIVATE gossipod_options PUBLIC
  gossipod_cluster fmt::fmt nlohmann_json::nlohmann_json Threads::Threads)
if(NOT GOSSIPOD_WITH_ASIO)
  return()
endif()

target_compile_definitions(gossipod_agent INTERFACE GOSSIPOD_WITH_AGENT)
target_sources(gossipod_agent PRIVATE
  addresses.cc agent.cc agent_command.cc console.cc discovery.cc dns_message.cc event_filter.cc
  event_script.cc fact_log.cc flags.cc joiner.cc log.cc mdns_service.cc readings.cc
  script_process.cc scripts.cc signals.cc syslog.cc tag_keeper.cc telemetry.cc watchdog.cc writer.cc
  config/command_line.cc config/config_file.cc config/json_file.cc config/node_setup.cc
  config/settings.cc config/state_files.cc)

add_subdirectory(rpc)
add_subdirectory(client)
add_subdirectory(outlets)

# Asio and JSON cost far more than our own lines, so the compiler gets two sources.
get_target_property(sources gossipod_agent SOURCES)
foreach(source IN LISTS sources)
  get_filename_component(path ${source} ABSOLUTE)
  set(group agent)
  if(path MATCHES "/src/agent/outlets/")
    set(group outlets)
  endif()
  set_source_files_properties(${path} PROPERTIES UNITY_GROUP ${group})
endforeach()
set_target_properties(gossipod_agent PROPERTIES
  UNITY_BUILD ${GOSSIPOD_QUICK_BUILD} UNITY_BUILD_MODE GROUP)
target_compile_options(gossipod_agent PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)

if(GOSSIPOD_INSTALL)
  set(GOSSIPOD_UNIT_DIR lib/systemd/system CACHE STRING "Where the unit for systemd is installed")
  set(unit_file ${PROJECT_SOURCE_DIR}/systemd/gossipod-agent.service)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${unit_file})
  file(READ ${unit_file} unit)
  if(NOT GOSSIPOD_WITH_OUTLETS)
    string(REGEX REPLACE " \\\\\n  -http-addr[^\n]*" "" unit "${unit}")
  endif()
  file(CONFIGURE OUTPUT gossipod-agent.service CONTENT "@unit@" @ONLY)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/gossipod-agent.service DESTINATION ${GOSSIPOD_UNIT_DIR})
endif()
