gossipod_test(unit_cluster
  USES cluster
  SOURCES
    advertised_test.cc check_config_test.cc event_queue_test.cc face_test.cc handler_runner_test.cc
    isolation_test.cc leader_test.cc members_builder_test.cc merge_waiting_test.cc metadata_test.cc
    own_address_test.cc parts_test.cc pending_test.cc rendezvous_test.cc seeds_test.cc
    to_string_test.cc operation_results_test.cc capacity_queue_test.cc state_events_test.cc
    missed_notices_test.cc serf_queue_test.cc key_usage_test.cc reliable_size_test.cc
    concurrent_leaves_test.cc leave_without_gossip_test.cc
    old_relay_test.cc relayed_leave_test.cc sender_name_test.cc
    timeouts_test.cc virtual_faults_test.cc
  LABELS unit threads)
