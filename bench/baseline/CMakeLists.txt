# `measure` for the baseline commit: only the runs that are compared with it. compare/baseline.py
# copies bench/ours and then this directory into that commit's source tree.
add_executable(measure
  broadcast_run.cc
  cluster.cc
  cluster_run.cc
  figures.cc
  heap_calls.cc
  ledger.cc
  main.cc
  options.cc
  process.cc
  reliable_run.cc
  watch.cc)
gossipod_quick(measure)
target_link_libraries(measure PRIVATE gossipod_options gossipod_cluster)
set_target_properties(measure PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
