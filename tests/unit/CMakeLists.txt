# unit/ mirrors src/: a test of a layer links that layer and what it uses. serf/ also links cluster,
# because it covers src/cluster/serf too and runs whole members on the virtual network.
add_subdirectory(base)
add_subdirectory(wire)
add_subdirectory(envelope)
add_subdirectory(swim)
add_subdirectory(session)
add_subdirectory(runtime)
add_subdirectory(serf)
add_subdirectory(cluster)
add_subdirectory(capi)
if(GOSSIPOD_COMMAND)
  add_subdirectory(app)
endif()
