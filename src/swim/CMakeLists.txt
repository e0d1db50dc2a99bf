gossipod_layer(swim
  USES base wire
  SOURCES catch_up.cc claim_checks.cc claims.cc comparison.cc compatibility.cc dissemination.cc
          exchanges.cc identity.cc member_table.cc moving.cc node.cc own_identity.cc piggyback.cc
          push_pull.cc reaper.cc recent_broadcasts.cc recent_changes.cc reconnect.cc refutation.cc
          responder.cc seeds.cc stream_handler.cc suspicions.cc telling_again.cc trace.cc
          transmitter.cc user_messages.cc
          detector/bonds.cc detector/detector.cc detector/history.cc detector/isolation_watch.cc
          detector/last_calls.cc detector/probe_schedule.cc detector/prober.cc detector/probes.cc
          detector/verdicts.cc)
