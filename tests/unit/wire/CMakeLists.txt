gossipod_test(unit_wire
  USES wire
  SOURCES codec_test.cc lzw_test.cc packet_builder_test.cc reader_test.cc
    stream_reader_test.cc value_scanner_test.cc walk_test.cc writer_test.cc
  LABELS unit)
