# The C API, implemented on top of the public C++ headers.
gossipod_layer(capi
  USES cluster
  SOURCES
    begin.cc callbacks.cc config.cc events.cc failures.cc keys.cc members.cc messages.cc names.cc
    node.cc operations.cc stats.cc texts.cc views.cc)
