# The package that the test packages_deb builds, under real systemd.
if(NOT GOSSIPOD_COMMAND OR GOSSIPOD_SANITIZE)
  return()
endif()

gossipod_agent_test(packages_systemd builds systemd_test.py
  --packages ${PROJECT_SOURCE_DIR}/build/deb)
set_tests_properties(packages_systemd PROPERTIES TIMEOUT 1800 PROCESSORS 2
  FIXTURES_REQUIRED debian_packages)
