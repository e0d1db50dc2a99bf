# Checks that need no compiler (project rules, formatting, documentation), and tests of the
# project's own tools.

function(gossipod_tool_test name script)
  set(root ${PROJECT_SOURCE_DIR})
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B ${root}/${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS tool TIMEOUT 120 SKIP_RETURN_CODE 77
    ENVIRONMENT PYTHONPATH=${root}/tests:${root}/tools:${root}/bench)
endfunction()

gossipod_tool_test(tidy tools/tidy.py)
gossipod_tool_test(tidy_rules tools/tests/tidy_test.py)
gossipod_tool_test(lint_files tools/tests/lint_test.py)
gossipod_tool_test(format tools/format.py --check)
add_test(NAME man_page
  COMMAND groff -man -ww -Tutf8 -z ${PROJECT_SOURCE_DIR}/packaging/man/gossipod.1)
set_tests_properties(man_page PROPERTIES FAIL_REGULAR_EXPRESSION ".")
# These depend on the version of a tool, so they belong to `make check`.
set_tests_properties(format man_page PROPERTIES LABELS style)
# This one needs a build with all optional parts, which only `make check` has.
gossipod_tool_test(registration tools/check_tests.py ${PROJECT_BINARY_DIR} ${CMAKE_CTEST_COMMAND})
set_tests_properties(registration PROPERTIES LABELS style)
gossipod_tool_test(registration_rules tools/tests/check_tests_test.py)
gossipod_tool_test(docs tools/check_docs.py)
gossipod_tool_test(docs_rules tools/tests/check_docs_test.py)
gossipod_tool_test(docs_tables tools/tests/doc_tables_test.py)
gossipod_tool_test(doxygen_filter tools/tests/doxygen_filter_test.py)
gossipod_tool_test(chaos_ran tools/tests/ran_test.py ${CMAKE_CTEST_COMMAND}
  $<TARGET_FILE:skip_sample>)
add_dependencies(tests_tool skip_sample)
gossipod_tool_test(deps tools/tests/deps_test.py)
gossipod_tool_test(make_install tools/tests/make_install_test.py)
gossipod_tool_test(mutants_text tools/mutants/mutations_test.py)
gossipod_tool_test(bench_table tools/tests/bench_table_test.py)
gossipod_tool_test(bench_runner tools/tests/bench_runner_test.py Jobs Scheduling Executing Resuming)
# This one needs nftables, which only `make check` installs.
gossipod_tool_test(bench_loss tools/tests/bench_runner_test.py Loss)
set_tests_properties(bench_loss PROPERTIES LABELS chaos)
gossipod_tool_test(bench_record tools/tests/bench_page_test.py Records Summary Page Published)
# This one installs matplotlib from PyPI.
gossipod_tool_test(bench_plots tools/tests/bench_page_test.py Plots)
set_tests_properties(bench_plots PROPERTIES LABELS nightly TIMEOUT 600)
if(NOT GOSSIPOD_SANITIZE)
  # This only checks that the benchmarks run, not how fast they are.
  gossipod_tool_test(bench_runs tools/tests/bench_runs_test.py --measure $<TARGET_FILE:measure>
    --command=$<$<TARGET_EXISTS:gossipod_command>:${PROJECT_BINARY_DIR}/bin/gossipod>)
  set_tests_properties(bench_runs PROPERTIES TIMEOUT 300)
  add_dependencies(tests_tool measure)
  if(GOSSIPOD_COMMAND)
    add_dependencies(tests_tool gossipod_command)
  endif()
endif()
