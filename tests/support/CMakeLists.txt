# Linked, it replaces the program's operator new.
add_library(gossipod_heap_calls OBJECT heap_calls.cc)
target_include_directories(gossipod_heap_calls PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(gossipod_heap_calls PRIVATE gossipod_options)

# Linked, it is the program's main(): the body that its tests are about.
add_library(gossipod_test_body OBJECT body.cc)
target_include_directories(gossipod_test_body PUBLIC ${PROJECT_SOURCE_DIR}/tests
                                                     ${PROJECT_SOURCE_DIR}/include)
target_link_libraries(gossipod_test_body PRIVATE gossipod_options GTest::gtest)

# Machines that know one another, for the numbers of theory; the benchmarks compile it as well.
add_library(gossipod_ring STATIC ring.cc)
target_include_directories(gossipod_ring PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(gossipod_ring PRIVATE gossipod_options PUBLIC gossipod_swim)

add_executable(skip_sample skip_sample.cc)
target_link_libraries(skip_sample PRIVATE gossipod_options GTest::gtest_main)

gossipod_python_test(tool_test_ports tool steady_ports_test.py)
gossipod_python_test(tool_test_harness tool harness_test.py)
