gossipod_app_sources(common
  background_jobs.cc eager_binding.cc finished_runs.cc line_buffer.cc orphan_reaper.cc output.cc
  poller.cc process.cc process_table.cc process_tree.cc shell_command.cc signals.cc
  state_folder.cc)
