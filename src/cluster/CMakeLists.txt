gossipod_layer(cluster UNIT node
  USES base wire envelope swim session runtime serf
  LINKS Threads::Threads
  DEFINES
    $<$<BOOL:${GOSSIPOD_WITH_IO_URING}>:GOSSIPOD_WITH_IO_URING>
    $<$<BOOL:${GOSSIPOD_WITH_ASIO}>:GOSSIPOD_WITH_ASIO>
  SOURCES
    async.cc commands.cc engine.cc gossipod.cc host.cc node_config.cc node_core.cc own_address.cc
    publisher.cc to_string.cc
    events/handler_call.cc events/handler_runner.cc events/merge_waiting.cc events/serf_queue.cc
    events/waiting_event.cc
    join/addresses.cc join/join.cc join/lookups.cc join/seeds.cc
    loop/dispatcher.cc loop/loop_clock.cc loop/shared_loop.cc
    members/leader.cc members/members.cc members/members_builder.cc members/rendezvous.cc
    monitoring/member_monitor.cc monitoring/prometheus.cc
    sending/send_intake.cc sending/send_queue.cc
    state/state_calls.cc
    transport/credentials_watcher.cc transport/transport.cc
  SERF_SOURCES serf/serf.cc serf/serf_core.cc serf/serf_members.cc serf/state_files.cc)

# See events/handler_runner.h.
set_source_files_properties(events/handler_call.cc TARGET_DIRECTORY gossipod_cluster
  PROPERTIES COMPILE_OPTIONS -fexceptions)
