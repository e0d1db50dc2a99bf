gossipod_layer(envelope UNIT node
  USES base LINKS OpenSSL::Crypto ZLIB::ZLIB SOURCES cipher.cc envelope.cc keyring.cc)
