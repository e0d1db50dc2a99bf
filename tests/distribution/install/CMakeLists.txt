# The installed tree, used as a user would, and the library as a part of other projects. The
# programs there are not built with sanitizers.
if(NOT GOSSIPOD_SANITIZE)
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  set(installed ${run_python} ${here}/install_test.py --build ${PROJECT_BINARY_DIR}
    --cmake ${CMAKE_COMMAND})
  add_test(NAME install COMMAND ${installed} --compiler ${CMAKE_CXX_COMPILER})
  # The longest test, so COST makes it start first.
  set_tests_properties(install PROPERTIES LABELS integration TIMEOUT 600 COST 200)
  foreach(label integration packages)
    gossipod_label(${label})
    add_dependencies(tests_${label} gossipod_library_static gossipod_library_shared)
  endforeach()

  set(projects ${run_python} ${here}/first_projects_test.py ${PROJECT_BINARY_DIR})
  add_test(NAME first_projects COMMAND ${projects} Installed)
  add_test(NAME builds_cache COMMAND ${projects} Fetched.test_cache)
  add_test(NAME builds_tutorial COMMAND ${projects} Fetched.test_tutorial)
  set_tests_properties(first_projects builds_cache builds_tutorial PROPERTIES
    TIMEOUT 900 ENVIRONMENT CXX=${CMAKE_CXX_COMPILER})
  set_tests_properties(first_projects PROPERTIES LABELS integration)
  set_tests_properties(builds_cache builds_tutorial PROPERTIES LABELS builds)

  add_test(NAME packages_install_clang COMMAND ${installed} --compiler clang++-22
    Install.test_cmake_shared Install.test_cmake_static)
  add_test(NAME packages_configure
    COMMAND ${run_python} ${here}/configure_test.py --cmake ${CMAKE_COMMAND})
  add_test(NAME packages_embedding COMMAND ${run_python} ${here}/embedding_test.py
    --folder ${PROJECT_BINARY_DIR}/install --cmake ${CMAKE_COMMAND}
    --launcher "${CMAKE_CXX_COMPILER_LAUNCHER}")
  add_test(NAME packages_managers COMMAND ${run_python} ${here}/package_managers_test.py
    --folder ${PROJECT_BINARY_DIR}/managers --cmake ${CMAKE_COMMAND}
    --launcher "${CMAKE_CXX_COMPILER_LAUNCHER}")
  set_tests_properties(packages_install_clang packages_configure packages_embedding
    packages_managers PROPERTIES TIMEOUT 900)
  set_tests_properties(packages_install_clang PROPERTIES LABELS packages)
  set_tests_properties(packages_configure PROPERTIES LABELS builds)
  set_tests_properties(packages_embedding packages_managers PROPERTIES LABELS nightly)
endif()
