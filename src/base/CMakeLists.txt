gossipod_layer(base UNIT protocol
  SOURCES
    assert.cc bytes.cc config.cc dns_servers.cc endpoint.cc endpoint_text.cc error.cc key_text.cc
    metrics.cc names.cc observer.cc option_table.cc prefix.cc reporter.cc state.cc state_editor.cc
    text.cc tls_names.cc transport_config.cc utf8.cc value_text.cc)
