# Release artefacts: the source archive, packages and the release process.
if(NOT GOSSIPOD_SANITIZE)
  gossipod_python_test(packages_source_archive packages source_archive_test.py)
  gossipod_python_test(packages_release packages release_test.py)
  gossipod_python_test(packages_deb builds deb_test.py here)
  set_tests_properties(packages_deb PROPERTIES TIMEOUT 900 PROCESSORS 2
    FIXTURES_SETUP debian_packages)
  if(GOSSIPOD_COMMAND)
    gossipod_python_test(packages_stock_debian builds stock_debian_test.py)
    set_tests_properties(packages_stock_debian PROPERTIES TIMEOUT 1200 PROCESSORS 2
      FIXTURES_REQUIRED "debian_packages;python_wheel")
  endif()
endif()
