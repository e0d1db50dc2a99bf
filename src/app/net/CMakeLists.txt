gossipod_app_sources(common local_socket.cc)
if(GOSSIPOD_WITH_ASIO)
  gossipod_app_sources(agent acceptor.cc addresses.cc listening_socket.cc socket_address.cc)
endif()
