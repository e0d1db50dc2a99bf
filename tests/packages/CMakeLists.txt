# Release artefacts: the source archive, packages and the release process.
if(NOT GOSSIPOD_SANITIZE)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)

  function(gossipod_package_test name)
    add_test(NAME packages_${name}
      COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py ${ARGN})
    set_tests_properties(packages_${name} PROPERTIES LABELS packages TIMEOUT 300
      SKIP_RETURN_CODE 77)
  endfunction()

  gossipod_package_test(source_archive)
  gossipod_package_test(release)
  gossipod_package_test(deb here)
  set_tests_properties(packages_deb PROPERTIES LABELS builds TIMEOUT 900 PROCESSORS 2
    FIXTURES_SETUP debian_packages)
endif()
