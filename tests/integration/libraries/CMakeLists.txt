# Tests the fmt and spdlog adapters. tools/deps.sh installs both, and the build fails if one is
# missing. They are used header-only, so no package has to be found.
gossipod_test(libraries
  ALONE
  USES cluster
  SOURCES fmt_test.cc spdlog_test.cc
  LABELS packages)
target_compile_definitions(libraries PRIVATE FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL)
set_target_properties(libraries PROPERTIES EXCLUDE_FROM_ALL TRUE)
add_test(NAME libraries_spdlog_header
  COMMAND ${CMAKE_CXX_COMPILER} -std=c++20 -Wall -Wextra $<$<BOOL:${GOSSIPOD_WERROR}>:-Werror>
    -fsyntax-only -x c++ -I ${PROJECT_SOURCE_DIR}/include -include gossipod/spdlog.h /dev/null
  COMMAND_EXPAND_LISTS)
set_tests_properties(libraries_spdlog_header PROPERTIES LABELS packages)
