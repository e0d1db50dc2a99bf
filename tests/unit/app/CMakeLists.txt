# The command's own parts that need no node; tests/integration runs the command itself.
set(sources checks/health_test.cc checks/http_check_test.cc node/json_lines_test.cc
            node/node_options_test.cc node/people_lines_test.cc node/trace_observer_test.cc
            options/key_sources_test.cc os/line_buffer_test.cc os/os_test.cc run/run_options_test.cc
            seeds/seed_lists_test.cc text/text_test.cc text/words_test.cc
            agent/rpc/state_watch_test.cc options/flags_test.cc
            services/drain_message_test.cc services/service_tag_test.cc)
gossipod_test(unit_app USES app LABELS unit threads SOURCES ${sources})

set(sources agent/journal_test.cc agent/parts_test.cc agent/rpc/codec_test.cc
            agent/catalog/history_test.cc agent/diagnostics/reach_test.cc
            agent/dns/protocol_test.cc agent/dns/rate_limiter_test.cc
            agent/http/requests_test.cc agent/view/view_machine_test.cc)
set(links "")
if(GOSSIPOD_WITH_CARES)
  list(APPEND sources agent/dns/zone_test.cc)
  set(links PkgConfig::cares)
endif()
gossipod_test(unit_agent USES app vectors LABELS unit golden SOURCES ${sources} LINKS ${links})
target_compile_definitions(unit_agent PRIVATE
  GOSSIPOD_RELEASED="${PROJECT_SOURCE_DIR}/tests/released")
