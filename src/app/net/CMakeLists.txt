gossipod_app_sources(common
  addresses.cc local_peers.cc local_socket.cc reload_request.cc socket_address.cc
  tcp_listeners.cc)
gossipod_app_sources(agent acceptor.cc listening_socket.cc port_test.cc)
