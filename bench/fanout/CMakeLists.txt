# One sender and many receiver processes, with gossipod or ZeroMQ.
add_executable(fanout
  board.cc c_transport.cc main.cc node_transport.cc serf_transport.cc zeromq_transport.cc
  ../ours/figures.cc ../ours/options.cc ../ours/process.cc)
gossipod_quick(fanout)
target_include_directories(fanout PRIVATE ../ours)
target_link_libraries(fanout PRIVATE gossipod_options gossipod_capi)
set_target_properties(fanout PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bench/bin)

find_package(PkgConfig)
if(GOSSIPOD_BENCH AND PkgConfig_FOUND)
  pkg_check_modules(zeromq IMPORTED_TARGET libzmq)
endif()
if(zeromq_FOUND)
  target_compile_definitions(fanout PRIVATE GOSSIPOD_WITH_ZEROMQ)
  target_link_libraries(fanout PRIVATE PkgConfig::zeromq)
endif()
