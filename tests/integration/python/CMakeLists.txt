# Tests the Python package from the build tree, and from the wheel that python/wheel.sh builds. The
# PyPI dependencies are pinned in python/requirements.txt and installed into build/python/venv.
if(GOSSIPOD_SANITIZE OR NOT GOSSIPOD_COMMAND)
  return()
endif()
set(here ${CMAKE_CURRENT_SOURCE_DIR})

# A quick smoke test of the package that cmake/python.cmake lays out.
add_test(NAME integration_python COMMAND ${GOSSIPOD_VENV_PYTHON} -B ${here}/smoke_test.py)
set_tests_properties(integration_python PROPERTIES LABELS integration TIMEOUT 60
  ENVIRONMENT PYTHONPATH=${PROJECT_BINARY_DIR}/python)
add_dependencies(tests_integration gossipod_python)

add_test(NAME packages_python_wheel COMMAND ${here}/prepare.sh)
set_tests_properties(packages_python_wheel PROPERTIES
  LABELS builds TIMEOUT 900 PROCESSORS 2 FIXTURES_SETUP python_wheel RESOURCE_LOCK python_venv)

# python_test(<name> <label> <argument of pytest.sh> [<property> <value> ...])
function(python_test name label part)
  set(environment GOSSIPOD_COMMAND=$<TARGET_FILE:gossipod_command>
    GOSSIPOD_PEER=${PROJECT_BINARY_DIR}/interop/peer)
  add_test(NAME ${name} COMMAND ${here}/pytest.sh ${part})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 600 RESOURCE_LOCK python_venv
    ENVIRONMENT "${environment}" ${ARGN})
endfunction()

python_test(packages_python_package packages package
  ENVIRONMENT_MODIFICATION PYTHONPATH=set:${PROJECT_BINARY_DIR}/python)
python_test(packages_python_from_wheel builds package FIXTURES_REQUIRED python_wheel)
python_test(packages_python_install nightly install FIXTURES_REQUIRED python_wheel)
add_dependencies(tests_packages gossipod_python)
foreach(tests tests_packages tests_builds)
  add_dependencies(${tests} gossipod_command)
  if(TARGET gossipod_interop_peer)
    add_dependencies(${tests} gossipod_interop_peer)
  endif()
endforeach()
