gossipod_layer(session UNIT node
  USES base wire envelope swim
  SOURCES mismatch.cc packet_path.cc session.cc stream_input.cc stream_output.cc stream_table.cc)
