gossipod_layer(wire UNIT protocol
  USES base
  SOURCES codec.cc lzw.cc multicast_frame.cc packet_builder.cc packet_frame.cc reader.cc
          state_frame.cc stream_reader.cc value_scanner.cc walk.cc)
