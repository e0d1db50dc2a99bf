# A project that has gossipod as a part, and installs a library of its own that links it. -DGOSSIPOD
# is gossipod's folder; -DGOSSIPOD_URL a repository of it.
cmake_minimum_required(VERSION 4.4)
project(embedding LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # a dry run of Ninja cannot scan
add_compile_options(-Wall -Wextra -Wconversion $<$<BOOL:$ENV{GOSSIPOD_WERROR}>:-Werror>)

if(GOSSIPOD_URL)
  include(FetchContent)
  FetchContent_Declare(gossipod GIT_REPOSITORY ${GOSSIPOD_URL} GIT_TAG main)
  FetchContent_MakeAvailable(gossipod)
else()
  add_subdirectory(${GOSSIPOD} gossipod)
endif()
if(GOSSIPOD_COMMAND OR TARGET GTest::gtest)
  message(FATAL_ERROR "Only the library is wanted")
endif()

add_executable(consumer ../consumer/main.cc)
target_link_libraries(consumer PRIVATE gossipod::gossipod)

add_library(part STATIC part.cc)
target_link_libraries(part PRIVATE gossipod::gossipod)
install(TARGETS part EXPORT embedding DESTINATION lib)
install(EXPORT embedding NAMESPACE embedding:: DESTINATION lib/cmake/embedding
  FILE embedding-config.cmake)
