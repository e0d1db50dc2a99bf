gossipod_layer(swim UNIT protocol
  USES base wire
  SOURCES departure.cc node.cc
          common/context.cc common/own_identity.cc common/trace.cc
          members/comparison.cc members/identity.cc members/member_table.cc
          members/recent_changes.cc members/reconnect.cc
          health/history.cc
          gossip/dissemination.cc gossip/gossip_schedule.cc gossip/outgoing_names.cc
          gossip/piggyback.cc gossip/recent_broadcasts.cc gossip/transmitter.cc
          gossip/user_queue.cc
          unicast/exchanges.cc unicast/probes.cc unicast/reliable_queue.cc
          unicast/stream_fallback.cc unicast/unit_trials.cc unicast/user_messages.cc
          claims/claim_checks.cc claims/claims.cc claims/local_member.cc claims/refutation.cc
          claims/stale_claims.cc claims/suspicions.cc
          sync/catch_up.cc sync/compatibility.cc sync/forgotten_members.cc sync/join_retries.cc
          sync/mass_join.cc sync/name_check.cc sync/push_pull.cc sync/push_pull_encoder.cc
          sync/push_pull_merger.cc sync/push_pull_schedule.cc sync/reaper.cc sync/seeds.cc
          sync/strangers.cc
          detector/bonds.cc detector/detector.cc detector/isolation_watch.cc detector/last_calls.cc
          detector/lost_pings.cc detector/probe_schedule.cc detector/prober.cc
          detector/responder.cc detector/sender_watch.cc detector/verdicts.cc
          multicast/broadcasts.cc multicast/congestion_control.cc multicast/inbox.cc
          multicast/multicast.cc multicast/outbox.cc
          multicast/peer_repair.cc multicast/policer_limit.cc
          multicast/received_session.cc multicast/recipient.cc multicast/recipients.cc
          multicast/route_finder.cc multicast/support_check.cc
          state/change_log.cc state/own_map.cc state/publisher.cc state/pull_server.cc
          state/puller.cc state/records.cc state/replicas.cc state/replicator.cc
          state/support_finder.cc state/sync_calls.cc)

# A build for tests compiles each source separately, so that tools/mutants can replace it. These
# folders have no mutants, and compile faster as one unit each.
if(GOSSIPOD_QUICK_BUILD AND GOSSIPOD_TESTS AND NOT GOSSIPOD_SANITIZE)
  get_target_property(sources gossipod_swim_objects SOURCES)
  foreach(source IN LISTS sources)
    string(REGEX MATCH "^(multicast|state|sync)" folder ${source})
    set_property(SOURCE ${source} PROPERTY UNITY_GROUP ${folder})
  endforeach()
  set_target_properties(gossipod_swim_objects PROPERTIES UNITY_BUILD ON)
endif()
