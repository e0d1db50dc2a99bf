# `gossipod agent`.
gossipod_app_sources(agent
  agent.cc agent_command.cc joiner.cc reloader.cc rotation_guard.cc tag_keeper.cc unit_status.cc
  watchdog.cc
  COLD reload_settings.cc)
add_subdirectory(config)
add_subdirectory(scripts)
add_subdirectory(services)
add_subdirectory(log)
add_subdirectory(mdns)
add_subdirectory(rpc)
add_subdirectory(view)
add_subdirectory(catalog)
add_subdirectory(diagnostics)
add_subdirectory(http)
add_subdirectory(api)
add_subdirectory(dns)
add_subdirectory(ui)

if(GOSSIPOD_INSTALL)
  include(${PROJECT_SOURCE_DIR}/cmake/systemd.cmake)
endif()
