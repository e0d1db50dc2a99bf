gossipod_app_sources(commands
  json_lines.cc node_command.cc node_console.cc node_start.cc people_lines.cc trace_observer.cc
  COLD node_options.cc)
