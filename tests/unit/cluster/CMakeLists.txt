gossipod_test(unit_cluster
  USES cluster
  SOURCES
    advertised_test.cc check_config_test.cc concurrent_leaves_test.cc
    face_test.cc key_usage_test.cc leave_without_gossip_test.cc metadata_test.cc
    operation_results_test.cc own_address_test.cc packet_connection_guards_test.cc parts_test.cc
    pending_test.cc
    relayed_leave_test.cc reliable_size_test.cc sender_name_test.cc timeouts_test.cc
    to_string_test.cc virtual_faults_test.cc events/event_queue_test.cc
    events/handler_runner_test.cc events/isolation_test.cc events/merge_waiting_test.cc
    events/missed_notices_test.cc events/serf_queue_test.cc join/seeds_test.cc
    members/leader_test.cc members/members_builder_test.cc members/rendezvous_test.cc
    monitoring/monitoring_test.cc events/packed_messages_test.cc
    sending/capacity_queue_test.cc sending/send_queue_test.cc state/state_events_test.cc
  LABELS unit threads)
