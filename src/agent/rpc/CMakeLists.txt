target_sources(gossipod_agent PRIVATE
  acceptor.cc codec.cc connection.cc listening_socket.cc records.cc request_reader.cc server.cc
  session.cc socket_address.cc value_buffer.cc)
