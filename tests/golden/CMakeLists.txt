# Reads the vectors; for the golden tests of every layer.
add_library(gossipod_vectors STATIC vectors.cc)
target_include_directories(gossipod_vectors PUBLIC ${PROJECT_SOURCE_DIR}/include
                                                   ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(gossipod_vectors PRIVATE
  GOSSIPOD_TEST_DATA="${PROJECT_SOURCE_DIR}/tests/golden")
target_link_libraries(gossipod_vectors
  PRIVATE gossipod_options OpenSSL::Crypto PUBLIC nlohmann_json::nlohmann_json)

gossipod_test(golden_wire
  USES wire vectors
  SOURCES messages_test.cc decode_test.cc packets_test.cc lzw_test.cc streams_test.cc
          multicast_frame_test.cc packet_frame_test.cc state_frame_test.cc
  LABELS golden)

gossipod_test(golden_envelope
  USES envelope wire vectors
  SOURCES envelope_test.cc
  LABELS golden)

gossipod_test(golden_session
  OPTIMISED
  USES session envelope wire vectors
  SOURCES reject_test.cc exchange_test.cc said.cc scenario_test.cc behaviour_test.cc
          catalogue_test.cc
  LABELS golden)
