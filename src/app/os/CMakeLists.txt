gossipod_app_sources(common
  leftovers.cc line_buffer.cc orphan_reaper.cc output.cc process.cc
  process_status.cc shell_command.cc signals.cc state_folder.cc)
