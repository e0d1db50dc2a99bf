gossipod_app_sources(common addresses.cc http_status.cc local_socket.cc socket_address.cc)
if(GOSSIPOD_WITH_ASIO)
  gossipod_app_sources(agent acceptor.cc listening_socket.cc)
endif()
if(GOSSIPOD_WITH_OUTLETS)
  set_source_files_properties(http_status.cc TARGET_DIRECTORY gossipod_app
    PROPERTIES COMPILE_DEFINITIONS GOSSIPOD_WITH_BEAST)
endif()
