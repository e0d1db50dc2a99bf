# A sharded cache. Copy this folder to start a project of your own. It uses an installed gossipod,
# or fetches one if you pass -DGOSSIPOD_REPOSITORY=<URL or path of a clone>.
cmake_minimum_required(VERSION 4.4)
project(cache LANGUAGES CXX)

if(GOSSIPOD_REPOSITORY)
  include(FetchContent)
  FetchContent_Declare(gossipod GIT_REPOSITORY ${GOSSIPOD_REPOSITORY}
    GIT_TAG 9c6e0c11e743972a485df7adda0031e80ed85aae)
  FetchContent_MakeAvailable(gossipod)
else()
  find_package(gossipod 0.19 REQUIRED)
endif()

add_library(sharded_cache STATIC cache.cc)
target_link_libraries(sharded_cache PUBLIC gossipod::gossipod)

add_executable(cache main.cc)
target_link_libraries(cache PRIVATE sharded_cache)

enable_testing()
add_executable(cache_test cache_test.cc)
target_link_libraries(cache_test PRIVATE sharded_cache)
add_test(NAME cache_test COMMAND cache_test)
