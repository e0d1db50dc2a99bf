set(re2 "")
if(GOSSIPOD_WITH_RE2)
  set(re2 PkgConfig::re2)
endif()
gossipod_layer(serf UNIT serf
  USES base wire swim
  LINKS ${re2}
  DEFINES $<$<BOOL:${GOSSIPOD_WITH_RE2}>:GOSSIPOD_WITH_RE2>
  SOURCES
    broadcast_queue.cc broadcaster.cc coalescer.cc context.cc cutoff.cc history.cc
    key_audience.cc key_history.cc key_manager.cc machine.cc message_age.cc messages.cc name_vote.cc
    pattern.cc queries.cc receipts.cc rejoin.cc roster.cc seen_messages.cc snapshot.cc types.cc
    user_events.cc vivaldi.cc)
