gossipod_test(unit_swim
  USES swim vectors
  LABELS unit
  SOURCES bonds_test.cc broadcast_test.cc caps_test.cc catch_up_test.cc cause_test.cc
          claims_details_test.cc claims_test.cc comparison_test.cc death_notice_test.cc
          digest_test.cc dissemination_test.cc end_of_numbers_test.cc facts_test.cc fifo_test.cc
          fold_product_test.cc formulas_test.cc history_test.cc identity_test.cc joins_test.cc
          last_calls_test.cc levels_test.cc loss_watch_test.cc lost_members_test.cc
          member_table_test.cc membership_test.cc moves_test.cc moving_test.cc opinions_test.cc
          gossip_skipping_test.cc probe_details_test.cc probe_schedule_test.cc prober_test.cc
          push_pull_test.cc quirk_answers_test.cc quirk_claims_test.cc quirk_delegates_test.cc
          quirk_probe_test.cc recent_broadcasts_test.cc reconnect_test.cc ring_test.cc seeds_test.cc
          suspicions_test.cc trace_test.cc incremental_sync_test.cc
          detector_test.cc isolation_test.cc old_deaths_test.cc detector_details_test.cc
          borrowed_address_test.cc nat_test.cc push_pull_log_test.cc reliable_queue_test.cc
          exchanges_test.cc forgotten_members_test.cc own_leave_test.cc source_aliases_test.cc
          origin_name_test.cc support_check_test.cc)
gossipod_test(unit_swim_state USES swim SOURCES state_node_test.cc LABELS unit)
