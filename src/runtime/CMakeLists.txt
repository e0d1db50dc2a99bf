set(sources
  framed/connection_pool.cc framed/framed_link.cc framed/packet_connection.cc
  posix/arrival_stamps.cc posix/batches.cc posix/entropy.cc posix/file_attributes.cc
  posix/fork_guard.cc posix/fork_mark.cc posix/keyring_file.cc posix/netlink_routes.cc
  posix/new_socket.cc posix/plain_routes.cc posix/read_file.cc posix/ready_flag.cc
  posix/replace_file.cc posix/segments.cc posix/sleep_time.cc sockets/address.cc
  sockets/arrival_time.cc sockets/datagrams.cc sockets/lingerers.cc sockets/routes.cc
  sockets/socket_link.cc sockets/socket_loop.cc sockets/socket_stream.cc sockets/sockets.cc
  reactor/reactor_link.cc reactor/reactor_loop.cc reactor/reactor_stream.cc
  virtual/network_conditions.cc virtual/virtual_flow.cc virtual/virtual_link.cc
  virtual/virtual_loop.cc virtual/virtual_network.cc virtual/virtual_stream.cc)
if(GOSSIPOD_WITH_ASIO)
  list(APPEND sources reactor/asio_loop.cc)
endif()

set(links Threads::Threads)
if(GOSSIPOD_WITH_IO_URING)
  list(APPEND sources
    io_uring/buffer_pool.cc io_uring/received.cc io_uring/ring.cc io_uring/ring_link.cc
    io_uring/ring_loop.cc io_uring/ring_poll.cc io_uring/ring_stream.cc io_uring/ring_user.cc
    io_uring/send_slots.cc io_uring/uring_loop.cc)
  list(APPEND links PkgConfig::liburing)
endif()
if(GOSSIPOD_WITH_CARES)
  list(APPEND sources
    resolver/ares_channel.cc resolver/cares_resolver.cc resolver/service_resolver.cc
    resolver/srv_query.cc resolver/system_files.cc)
  list(APPEND links PkgConfig::cares)
else()
  list(APPEND sources resolver/no_resolver.cc)
endif()
if(GOSSIPOD_WITH_TLS)
  list(APPEND sources
    tls/credentials.cc tls/pem_files.cc tls/tls_link.cc tls/tls_session.cc tls/trust.cc)
  list(APPEND links OpenSSL::SSL)
else()
  list(APPEND sources tls/no_tls.cc)
endif()

gossipod_layer(runtime UNIT node
  USES base wire swim envelope session
  LINKS ${links}
  SOURCES ${sources})
