gossipod_app_sources(catalog
  body.cc keys.cc monitoring.cc page.cc reads.cc router.cc services.cc state.cc writes.cc)
target_link_libraries(gossipod_app PRIVATE OpenSSL::Crypto)
