# Whole small programs, each against the library as users get it.
add_custom_target(examples)

function(gossipod_example source)
  cmake_path(GET source STEM name)
  add_executable(example_${name} ${source})
  target_link_libraries(example_${name} PRIVATE gossipod_cluster ${ARGN})
  gossipod_quick(example_${name} SEPARATE)
  gossipod_shown(${name})
endfunction()

# In C, which needs the compiler for C++ all the same, to link what the library is made of.
function(gossipod_c_example source)
  cmake_path(GET source STEM name)
  add_executable(example_${name} ${source})
  target_link_libraries(example_${name} PRIVATE gossipod_capi)
  gossipod_shown(${name})
endfunction()

function(gossipod_shown name)
  target_link_libraries(example_${name} PRIVATE gossipod_options)
  set_target_properties(example_${name} PROPERTIES
    OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/examples)
  add_dependencies(examples example_${name})
  if(NOT GOSSIPOD_TESTS)  # the library alone does not need them: make examples
    set_target_properties(example_${name} PROPERTIES EXCLUDE_FROM_ALL TRUE)
  endif()
endfunction()

gossipod_example(hello.cc)
gossipod_example(watch.cc)
gossipod_example(ping_node.cc)
gossipod_example(pong_node.cc)
gossipod_example(events.cc)
gossipod_example(metadata.cc)
gossipod_example(custom_transport.cc)
gossipod_example(custom_broadcast_queue.cc)
gossipod_example(consistent_hashing.cc)
gossipod_example(shard_router.cc)
gossipod_example(own_loop.cc)
gossipod_example(own_machine.cc)
gossipod_example(virtual_network.cc)

gossipod_c_example(member.c)
gossipod_c_example(fleet_member.c)
gossipod_c_example(shards.c)

# The C version has the same file name.
add_executable(example_fleet_member_cpp fleet_member.cc)
target_link_libraries(example_fleet_member_cpp PRIVATE gossipod_cluster)
gossipod_quick(example_fleet_member_cpp SEPARATE)
gossipod_shown(fleet_member_cpp)

# cache/ is a project of its own. This target applies our warnings and linters to its sources.
add_library(example_cache OBJECT cache/cache.cc cache/cache_test.cc cache/main.cc)
target_link_libraries(example_cache PRIVATE gossipod_cluster)
gossipod_quick(example_cache SEPARATE)
set_target_properties(example_cache PROPERTIES UNITY_BUILD OFF)
gossipod_shown(cache)

if(GOSSIPOD_WITH_ASIO)
  gossipod_example(coroutine.cc)
endif()
