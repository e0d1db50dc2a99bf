# The C API, implemented on top of the public C++ headers.
set(serf_sources
  serf/arguments.cc serf/calls.cc serf/config.cc serf/keys.cc serf/node.cc serf/queries.cc
  serf/sharing.cc serf/views.cc)
gossipod_layer(capi UNIT node
  USES cluster
  SOURCES
    begin.cc callbacks.cc config.cc event_runs.cc events.cc failures.cc keys.cc
    members.cc messages.cc names.cc node.cc operations.cc state_snapshots.cc state_updates.cc
    state_views.cc stats.cc texts.cc views.cc
  SERF_SOURCES ${serf_sources})
