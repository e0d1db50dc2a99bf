foreach(label unit golden scenario theory conformance integration interop chaos fault tool threads
        packages builds style)
  gossipod_label(${label})
endforeach()

# The bodies on sockets that this build has.
set(gossipod_bodies "")
if(GOSSIPOD_WITH_ASIO)
  list(APPEND gossipod_bodies asio)
endif()
if(GOSSIPOD_WITH_IO_URING)
  list(APPEND gossipod_bodies io_uring)
endif()

add_subdirectory(support)
add_subdirectory(unit)
foreach(folder abi capi golden scenario explorer mutants conformance hostile integration interop
        chaos install builds packages ports python asio_kinds libraries examples agent rpc serf
        outlets dns containers systemd ui released)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
