# The runs that bench/run.py puts beside those of bench/peer; tools/tests checks that they run.
add_executable(measure
  bare_run.cc
  broadcast_run.cc
  cluster.cc
  cluster_run.cc
  codec_run.cc
  control.cc
  crowd.cc
  crowd_run.cc
  figures.cc
  flood.cc
  heap_calls.cc
  ledger.cc
  load_run.cc
  main.cc
  member_run.cc
  options.cc
  pair_run.cc
  process.cc
  reliable_run.cc
  second_process.cc
  state_cluster.cc
  state_deliveries.cc
  state_run.cc
  view_run.cc
  watch.cc)
gossipod_quick(measure)
target_link_libraries(measure PRIVATE gossipod_options gossipod_cluster)
set_target_properties(measure PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bench/bin)
