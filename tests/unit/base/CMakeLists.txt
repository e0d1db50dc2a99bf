gossipod_test(unit_base
  USES base
  SOURCES
    bytes_test.cc config_errors_test.cc config_test.cc dns_servers_test.cc endpoint_test.cc
    endpoint_text_test.cc event_test.cc format_test.cc key_text_test.cc metrics_test.cc
    names_test.cc observer_test.cc option_table_test.cc prefix_test.cc result_test.cc rng_test.cc
    state_test.cc tls_names_test.cc utilities_test.cc value_text_test.cc version_test.cc
  LABELS unit)
