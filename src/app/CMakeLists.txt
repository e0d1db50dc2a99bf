# The command. It uses the public headers and the helpers that tools/tidy.py lists. Everything
# except main() is in an archive, which tests link too.

# For --version: the I/O backends that are compiled in, and the linked libraries.
set(transports asio)
set(libraries "OpenSSL ${OPENSSL_VERSION}" "zlib ${ZLIB_VERSION_STRING}")
file(STRINGS ${GOSSIPOD_ASIO_INCLUDE}/asio/version.hpp asio_version REGEX "define ASIO_VERSION ")
if(asio_version MATCHES "// ([0-9.]+)")  # "#define ASIO_VERSION 102201 // 1.22.1"
  list(APPEND libraries "Asio ${CMAKE_MATCH_1}")
else()
  list(APPEND libraries Asio)
endif()
get_property(links GLOBAL PROPERTY gossipod_links)
list(REMOVE_DUPLICATES links)
foreach(link IN LISTS links)
  if(link MATCHES "^PkgConfig::(.*)$")
    set(module ${CMAKE_MATCH_1})
    string(REPLACE "libcares" "c-ares" name "${${module}_MODULE_NAME}")
    list(APPEND libraries "${name} ${${module}_VERSION}")
    if(name STREQUAL "liburing")
      list(APPEND transports io_uring)
    endif()
  endif()
endforeach()
list(JOIN transports ", " transports)
list(JOIN libraries ", " libraries)
set(said "GOSSIPOD_TRANSPORTS=\"${transports}\"" "GOSSIPOD_LIBRARIES=\"${libraries}\"")

add_library(gossipod_app STATIC)
set(archives gossipod_app)
if(gossipod_merged)
  add_library(gossipod_app_cold STATIC)
  separate_arguments(cold_flags NATIVE_COMMAND "${GOSSIPOD_COLD_FLAGS}")
  target_compile_options(gossipod_app_cold PRIVATE ${cold_flags})
  target_compile_definitions(gossipod_app_cold PRIVATE
    $<TARGET_PROPERTY:gossipod_app,COMPILE_DEFINITIONS>)
  gossipod_quick(gossipod_app_cold)
  list(APPEND archives gossipod_app_cold)
endif()
set_target_properties(gossipod_app PROPERTIES
  UNITY_BUILD ${GOSSIPOD_QUICK_BUILD} UNITY_BUILD_MODE GROUP)
target_include_directories(gossipod_app SYSTEM PRIVATE ${GOSSIPOD_BEAST_INCLUDE})
# An assertion in Beast 1.81 fails on valid input: an empty chunked body that arrives in pieces.
target_compile_definitions(gossipod_app PRIVATE BOOST_DISABLE_ASSERTS)
target_compile_options(gossipod_app PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
foreach(archive IN LISTS archives)
  target_link_libraries(${archive} PRIVATE gossipod_options PUBLIC
    gossipod_cluster CLI11::CLI11 nlohmann_json::nlohmann_json Threads::Threads)
  # Asio 1.22 selects aligned_alloc only if a standard header precedes it. Translation units that
  # disagreed would free each other's memory with the wrong function.
  target_compile_options(${archive} PRIVATE "SHELL:-include cstddef")
endforeach()

# gossipod_app_sources(group a.cc b.cc ... [COLD c.cc ...])
#
# The headers of Asio, CLI11 and JSON take most of the compile time, so each group is compiled as
# one translation unit. A merged build has only three units: the groups that write JSON, the other
# groups, and the COLD sources. Those run at startup, at a reload, for a check, for an operator's
# diagnosis or in a client, never for a packet or a lookup. Only they may include CLI11.
function(gossipod_app_sources group)
  cmake_parse_arguments(PARSE_ARGV 1 app "" "" "COLD")
  set(sources ${app_UNPARSED_ARGUMENTS})
  if(gossipod_merged)
    target_sources(gossipod_app_cold PRIVATE ${app_COLD})
    if(group MATCHES "^(agent|services)$")
      set(group agent)
    else()
      set(group json)
    endif()
  else()
    list(APPEND sources ${app_COLD})
  endif()
  target_sources(gossipod_app PRIVATE ${sources})
  set_property(SOURCE ${sources} TARGET_DIRECTORY gossipod_app PROPERTY UNITY_GROUP ${group})
endfunction()

gossipod_app_sources(commands
  node/json_lines.cc node/node_console.cc node/people_lines.cc node/trace_observer.cc
  COLD reference.cc options/flag_hint.cc options/flags.cc options/front_ends.cc options/help_page.cc
       options/key_sources.cc node/node_command.cc node/node_options.cc node/node_start.cc
       demo/demo.cc demo/demo_cluster.cc demo/demo_guest.cc)
gossipod_app_sources(common
  text/event_json.cc text/state_json.cc text/text.cc text/words.cc os/line_buffer.cc os/output.cc
  os/process.cc os/signals.cc net/local_peers.cc net/local_socket.cc net/socket_address.cc
  COLD text/secrets.cc os/leftovers.cc os/orphan_reaper.cc os/process_status.cc os/shell_command.cc
       os/state_folder.cc net/addresses.cc net/reload_request.cc net/tcp_listeners.cc
       seeds/seed_feed.cc seeds/seed_lists.cc)
gossipod_app_sources(agent net/acceptor.cc COLD net/listening_socket.cc net/port_test.cc)
gossipod_app_sources(services services/drain_message.cc services/service_tag.cc)
gossipod_app_sources(run
  COLD run/agent_watch.cc run/fleet_member.cc run/fleet_tags.cc run/plain_member.cc
       run/port_watch.cc run/run_command.cc run/signal_relay.cc run/unit_relay.cc
       run/fleet_options.cc run/run_options.cc)
gossipod_app_sources(client
  COLD client/actions.cc client/client.cc client/commands.cc client/diagnosis.cc
       client/invocation.cc client/json_output.cc client/keys.cc client/maintenance.cc
       client/monitor.cc client/output.cc client/query.cc client/reachability.cc
       client/recipients.cc client/reports.cc client/services.cc client/state.cc
       client/state_options.cc client/state_output.cc)
add_subdirectory(checks)
add_subdirectory(agent)

if(gossipod_merged)
  # The linker keeps the first copy of an inline function, and it reads objects before archives. So
  # the other code never calls a copy that was compiled with GOSSIPOD_COLD_FLAGS.
  add_executable(gossipod_command
    $<TARGET_OBJECTS:gossipod_layers_objects> $<TARGET_OBJECTS:gossipod_app>)
  target_sources(gossipod_app_cold PRIVATE main.cc)
  target_compile_definitions(gossipod_app_cold PRIVATE ${said})
else()
  add_executable(gossipod_command main.cc)
  target_compile_definitions(gossipod_command PRIVATE ${said})
endif()
if(NOT GOSSIPOD_SANITIZE)  # sanitizers bring their own allocator
  target_sources(gossipod_command PRIVATE wiping_allocator.cc)
endif()
set_target_properties(gossipod_command PROPERTIES
  OUTPUT_NAME gossipod RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
target_link_libraries(gossipod_command PRIVATE gossipod_options ${archives}
  ${gossipod_static_runtime})
target_link_options(gossipod_command PRIVATE LINKER:-z,now)  # see ensure_eager_binding()
# The kernel maps code in blocks, so unused functions would add to the agent's resident memory.
target_link_options(gossipod_command PRIVATE
  $<$<NOT:$<CONFIG:Debug,RelWithDebInfo>>:LINKER:--gc-sections>)
if(GOSSIPOD_INSTALL)
  install(TARGETS gossipod_command RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  # tools/command_files.py generates their lists of options.
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/man/gossipod.1
    DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/gossipod.bash RENAME gossipod
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/_gossipod
    DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/gossipod.fish
    DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
endif()
