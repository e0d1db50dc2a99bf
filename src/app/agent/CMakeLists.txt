# `gossipod agent`.
gossipod_app_sources(agent
  agent.cc tag_keeper.cc scripts/event_filter.cc scripts/event_script.cc scripts/journal_format.cc
  scripts/known_instances.cc scripts/script_journal.cc scripts/script_queue.cc
  scripts/script_run.cc scripts/scripts.cc log/console.cc log/fact_log.cc log/log.cc
  log/readings.cc log/syslog.cc log/telemetry.cc mdns/discovery.cc mdns/dns_message.cc
  mdns/mdns_service.cc rpc/connection.cc rpc/records.cc rpc/request_reader.cc rpc/server.cc
  rpc/session.cc rpc/state_watch.cc rpc/value_buffer.cc
  COLD agent_command.cc joiner.cc reload_settings.cc rotation_guard.cc unit_status.cc
       config/adjustments.cc config/admission.cc config/command_line.cc config/config_file.cc
       config/config_sources.cc config/default_paths.cc config/environment.cc config/key_store.cc
       config/listeners.cc config/member_keys.cc config/node_setup.cc config/problems.cc
       config/removed_keys.cc config/setting_table.cc config/settings.cc config/state_files.cc
       config/tag_store.cc config/validation.cc)
gossipod_app_sources(agent_services
  config/json_file.cc services/drain_server.cc services/neighbours.cc
  COLD services/drain_keeper.cc services/local_services.cc services/maintenance.cc
       services/maintenance_file.cc services/service_tags.cc config/consul_keys.cc
       config/service_config.cc)
gossipod_app_sources(catalog
  view/view_driver.cc view/view_machine.cc catalog/directory.cc catalog/dispatcher.cc
  catalog/event_log.cc catalog/member_json.cc catalog/notice_queue.cc catalog/service_catalog.cc
  catalog/service_discovery.cc catalog/service_feed.cc catalog/service_json.cc
  catalog/target_file.cc catalog/targets.cc catalog/tracker.cc diagnostics/recorder.cc
  http/access.cc http/connection.cc http/message.cc http/origin.cc http/request_parser.cc
  http/server.cc api/body.cc api/keys.cc api/monitoring.cc api/page.cc api/reads.cc api/router.cc
  api/services.cc api/state.cc api/writes.cc dns/member_index.cc dns/names.cc dns/query.cc
  dns/rate_limiter.cc dns/responder.cc dns/response.cc dns/server.cc dns/tcp_server.cc
  dns/udp_server.cc dns/zone.cc
  COLD diagnostics/explainer.cc diagnostics/explanation.cc diagnostics/reach_table.cc
       diagnostics/reach_tester.cc dns/options.cc)
target_link_libraries(gossipod_app PRIVATE OpenSSL::Crypto)
add_subdirectory(ui)

if(GOSSIPOD_INSTALL)
  include(${PROJECT_SOURCE_DIR}/cmake/systemd.cmake)
endif()
