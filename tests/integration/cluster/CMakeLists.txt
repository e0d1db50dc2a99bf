gossipod_test(integration_cluster
  USES cluster
  SOURCES handler_test.cc join_test.cc lifetime_test.cc load_test.cc pair_test.cc wait_test.cc
          handler_start_test.cc burst_test.cc
  BODIES ${gossipod_bodies}
  LABELS integration threads)
target_include_directories(integration_cluster PRIVATE ${PROJECT_SOURCE_DIR}/sim)
gossipod_test(integration_faults
  USES cluster
  SOURCES fork_test.cc host_faults_test.cc idle_connections_test.cc keys_test.cc network_test.cc
          restart_test.cc signals_test.cc start_failures_test.cc
  BODIES ${gossipod_bodies}
  LABELS integration threads)
gossipod_test(integration_state
  USES cluster
  SOURCES state_calls_test.cc state_events_test.cc state_faults_test.cc state_replication_test.cc
  BODIES ${gossipod_bodies}
  LABELS integration threads)
target_include_directories(integration_state PRIVATE ${PROJECT_SOURCE_DIR}/sim)
if(GOSSIPOD_WITH_TLS)
  gossipod_test(integration_transports
    USES cluster
    SOURCES test_authority.cc tls_test.cc transports_test.cc
    BODIES ${gossipod_bodies}
    LABELS integration threads)
endif()
gossipod_test(integration_steady_state
  USES cluster
  LINKS gossipod_heap_calls
  SOURCES steady_state_test.cc
  BODIES ${gossipod_bodies}
  LABELS integration)
gossipod_test(integration_crowd
  OPTIMISED
  USES cluster
  SOURCES crowd_test.cc
  BODIES ${gossipod_bodies}
  LABELS integration threads)
if(NOT GOSSIPOD_SANITIZE)  # whose own memory is terabytes to look through
  gossipod_test(integration_secrets
    OPTIMISED
    USES cluster
    SOURCES secrets_test.cc
    BODIES ${gossipod_bodies}
    LABELS integration)
  # As SECURITY.md requires. Linking with -z now would not cover calls within shared libraries.
  foreach(body IN LISTS gossipod_bodies)
    set_property(TEST integration_secrets.${body} APPEND PROPERTY ENVIRONMENT LD_BIND_NOW=1)
  endforeach()
endif()
if(GOSSIPOD_WITH_ASIO)
  # g++ 12 does not see that Asio's coroutine frames are allocated by the class that frees them.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set_source_files_properties(asio_coroutine_test.cc PROPERTIES
      COMPILE_OPTIONS -Wno-mismatched-new-delete)
  endif()
  # On the caller's io_context, so on that body only.
  gossipod_test(integration_asio
    USES cluster
    SOURCES asio_async_test.cc asio_coroutine_test.cc asio_state_test.cc asio_test.cc
    LINKS gossipod_test_body
    LABELS integration threads)
endif()
# Chooses by itself, so it is no test of one body.
gossipod_test(integration_body_choice
  USES cluster
  SOURCES body_choice_test.cc
  LABELS integration)
if(GOSSIPOD_WITH_ASIO)
  target_compile_definitions(integration_body_choice PRIVATE GOSSIPOD_TEST_ASIO)
endif()
if(GOSSIPOD_WITH_IO_URING)
  target_compile_definitions(integration_body_choice PRIVATE GOSSIPOD_TEST_IO_URING)
endif()
if(GOSSIPOD_WITH_CARES)
  gossipod_test(integration_names
    USES cluster
    SOURCES names_test.cc resolver_test.cc
    BODIES ${gossipod_bodies}
    LABELS integration threads)
endif()
if(GOSSIPOD_WITH_ASIO)
  gossipod_test(serf_sockets
    USES cluster
    SOURCES serf_sockets_test.cc
    BODIES ${gossipod_bodies}
    LABELS integration threads)
  # g++ 12 does not see that Asio's coroutine frames are allocated by the class that frees them.
  target_compile_options(serf_sockets PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)
endif()
