gossipod_layer(cluster
  USES base wire envelope swim session runtime serf
  LINKS Threads::Threads
  SOURCES
    async.cc gossipod.cc host.cc node_config.cc node_core.cc own_address.cc to_string.cc
    events/handler_call.cc events/handler_runner.cc events/merge_waiting.cc events/serf_queue.cc
    events/waiting_event.cc
    join/join.cc join/lookups.cc join/seed_sources.cc join/seeds.cc
    loop/dispatcher.cc loop/loop_clock.cc loop/shared_loop.cc
    members/leader.cc members/members.cc members/members_builder.cc members/rendezvous.cc
    monitoring/member_monitor.cc monitoring/prometheus.cc
    serf/serf.cc serf/serf_core.cc serf/serf_members.cc serf/state_files.cc
    state/state_calls.cc)

# Objects of their own: a program that has no Serf links neither that layer nor RE2.
set_source_files_properties(
  serf/serf.cc serf/serf_core.cc serf/serf_members.cc serf/state_files.cc
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# See events/handler_runner.h.
set_source_files_properties(events/handler_call.cc PROPERTIES COMPILE_OPTIONS -fexceptions)
if(GOSSIPOD_WITH_IO_URING)
  target_compile_definitions(gossipod_cluster_objects PRIVATE GOSSIPOD_WITH_IO_URING)
endif()
if(GOSSIPOD_WITH_ASIO)
  target_compile_definitions(gossipod_cluster_objects PRIVATE GOSSIPOD_WITH_ASIO)
endif()
