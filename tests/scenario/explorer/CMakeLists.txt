# A small exhaustive search over the production machine.
gossipod_test(explorer
  USES swim
  SOURCES explorer_test.cc tongue.cc trio.cc trio_watch.cc
  LABELS scenario
  TIMEOUT 900)
