gossipod_layer(swim UNIT protocol
  USES base wire
  SOURCES broadcasts.cc context.cc departure.cc node.cc trace.cc transmitter.cc
          members/claim_checks.cc members/claims.cc members/compatibility.cc members/identity.cc
          members/member_table.cc members/moving.cc members/own_identity.cc members/reaper.cc
          members/refutation.cc
          gossip/dissemination.cc gossip/origin_names.cc gossip/outgoing_names.cc
          gossip/piggyback.cc gossip/recent_broadcasts.cc gossip/retransmission.cc
          gossip/user_messages.cc
          sync/catch_up.cc sync/comparison.cc sync/exchanges.cc sync/forgotten_members.cc
          sync/join_retries.cc sync/push_pull.cc sync/recent_changes.cc sync/reconnect.cc
          sync/seeds.cc sync/strangers.cc sync/stream_handler.cc
          detector/bonds.cc detector/detector.cc detector/history.cc detector/isolation_watch.cc
          detector/last_calls.cc detector/lost_pings.cc detector/probe_schedule.cc
          detector/prober.cc detector/probes.cc detector/responder.cc detector/sender_watch.cc
          detector/stale_claims.cc detector/suspicions.cc detector/verdicts.cc
          multicast/inbox.cc multicast/multicast.cc multicast/outbox.cc multicast/peer_repair.cc
          multicast/received_session.cc multicast/recipient.cc multicast/recipients.cc
          multicast/route_finder.cc multicast/support_check.cc
          state/change_log.cc state/own_map.cc state/publisher.cc state/pull_server.cc
          state/puller.cc state/records.cc state/replicas.cc state/replicator.cc
          state/support_finder.cc state/sync_calls.cc)
