gossipod_test(unit_swim
  USES swim vectors
  LABELS unit
  SOURCES caps_test.cc death_notice_test.cc facts_test.cc levels_test.cc membership_test.cc
          own_leave_test.cc quirk_delegates_test.cc
          claims/cause_test.cc claims/claims_details_test.cc claims/claims_test.cc
          claims/end_of_numbers_test.cc claims/moves_test.cc claims/moving_test.cc
          claims/old_deaths_test.cc claims/quirk_claims_test.cc claims/suspicions_test.cc
          common/digest_test.cc common/fifo_test.cc common/fold_product_test.cc
          common/formulas_test.cc common/trace_test.cc
          detector/bonds_test.cc detector/detector_details_test.cc detector/detector_test.cc
          detector/isolation_test.cc detector/last_calls_test.cc detector/nat_test.cc
          detector/probe_details_test.cc detector/probe_schedule_test.cc detector/prober_test.cc
          detector/quirk_answers_test.cc detector/quirk_probe_test.cc
          gossip/dissemination_test.cc gossip/gossip_skipping_test.cc
          gossip/recent_broadcasts_test.cc
          health/history_test.cc health/loss_watch_test.cc
          members/comparison_test.cc members/identity_test.cc members/lost_members_test.cc
          members/member_table_test.cc members/peer_selector_test.cc members/reconnect_test.cc
          members/ring_test.cc members/source_aliases_test.cc
          multicast/borrowed_address_test.cc multicast/broadcast_test.cc
          multicast/frame_size_test.cc multicast/gossip_sink_test.cc multicast/origin_name_test.cc
          multicast/congestion_control_test.cc multicast/message_age_test.cc
          multicast/lost_frames_test.cc multicast/received_session_test.cc
          multicast/reorder_window_test.cc
          multicast/repair_plan_test.cc multicast/send_window_test.cc
          multicast/session_number_test.cc multicast/support_check_test.cc
          multicast/path_window_test.cc multicast/unit_loss_test.cc
          sync/catch_up_test.cc sync/forgotten_members_test.cc sync/incremental_sync_test.cc
          sync/joins_test.cc sync/opinions_test.cc sync/push_pull_log_test.cc
          sync/push_pull_test.cc sync/seeds_test.cc
          unicast/exchanges_test.cc unicast/reliable_queue_test.cc unicast/unit_trials_test.cc)
gossipod_test(unit_swim_state USES swim SOURCES state/state_node_test.cc LABELS unit)
