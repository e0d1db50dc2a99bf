# One program that links standalone Asio, Boost.Asio and the library's own copy.
if(GOSSIPOD_WITH_ASIO)
  find_path(GOSSIPOD_BOOST_ASIO_INCLUDE boost/asio/cancellation_type.hpp)  # since Boost 1.77
  if(GOSSIPOD_BOOST_ASIO_INCLUDE)
    gossipod_test(asio_kinds
      ALONE
      USES cluster
      LINKS gossipod_test_body
      SOURCES asio_kinds_test.cc boost.cc standalone.cc
      LABELS packages)
    target_include_directories(asio_kinds SYSTEM PRIVATE ${GOSSIPOD_BOOST_ASIO_INCLUDE})
    set_target_properties(asio_kinds PROPERTIES EXCLUDE_FROM_ALL TRUE)
  else()
    add_test(NAME asio_kinds COMMAND ${CMAKE_COMMAND} -E echo "skipped: needs Boost 1.77")
    set_tests_properties(asio_kinds PROPERTIES LABELS packages SKIP_REGULAR_EXPRESSION skipped)
  endif()
  add_test(NAME asio_kinds_old_boost
    COMMAND ${CMAKE_CXX_COMPILER} -std=c++20 -E -x c++ -DGOSSIPOD_BOOST_ASIO
      -I ${CMAKE_CURRENT_SOURCE_DIR}/old_boost -I ${PROJECT_SOURCE_DIR}/include
      ${PROJECT_SOURCE_DIR}/include/gossipod/asio.h)
  set_tests_properties(asio_kinds_old_boost PROPERTIES LABELS packages
    PASS_REGULAR_EXPRESSION "gossipod needs Boost 1.77 or newer")
endif()
