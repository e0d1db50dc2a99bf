# One contract for every body. They need nothing of the layers above, so those are not linked.
gossipod_test(conformance
  USES wire
  LINKS gossipod_runtime_objects Threads::Threads
  SOURCES accept_errors_test.cc bodies.cc datagrams_test.cc kept_streams_test.cc loop_test.cc
          socket_faults_test.cc streams_test.cc virtual_faults_test.cc virtual_test.cc
  LABELS conformance threads)
target_link_options(conformance PRIVATE -Wl,--wrap=accept4,--wrap=accept)  # accept_errors_test.cc
if(GOSSIPOD_WITH_ASIO)
  target_compile_definitions(conformance PRIVATE GOSSIPOD_TEST_ASIO)
endif()
if(GOSSIPOD_WITH_IO_URING)
  target_compile_definitions(conformance PRIVATE GOSSIPOD_TEST_IO_URING)
  target_sources(conformance PRIVATE ring_faults_test.cc ring_test.cc)
endif()
# Takes all descriptors away. UBSan needs some for a pipe when it checks a type for the first time,
# and without them takes every object for none.
if(NOT "undefined" IN_LIST GOSSIPOD_SANITIZE)
  target_sources(conformance PRIVATE descriptors_test.cc)
endif()
