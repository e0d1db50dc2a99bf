# The command's own parts that need no node; tests/interop/command_test.py runs the command itself.
if(GOSSIPOD_COMMAND)
  gossipod_test(unit_app USES app LABELS unit threads
    SOURCES health_test.cc http_check_test.cc json_lines_test.cc key_sources_test.cc
            line_buffer_test.cc node_options_test.cc people_lines_test.cc run_options_test.cc
            seed_lists_test.cc text_test.cc os_test.cc trace_observer_test.cc words_test.cc)
  if(GOSSIPOD_WITH_ASIO)
    target_sources(unit_app PRIVATE state_watch_test.cc)
  endif()
endif()
