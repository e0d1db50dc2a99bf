gossipod_app_sources(agent
  codec.cc connection.cc records.cc request_reader.cc server.cc session.cc value_buffer.cc)
