gossipod_app_sources(agent
  connection.cc records.cc request_reader.cc server.cc session.cc state_watch.cc value_buffer.cc)
