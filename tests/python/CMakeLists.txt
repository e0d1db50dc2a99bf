# Tests the Python package as installed from the wheel that python/wheel.sh builds. The PyPI
# dependencies are pinned in python/requirements.txt and installed into build/python/venv.
if(GOSSIPOD_SANITIZE OR NOT TARGET gossipod_command)
  return()
endif()
set(here ${CMAKE_CURRENT_SOURCE_DIR})

# A quick smoke test of the package that cmake/python.cmake lays out. It needs nothing from PyPI.
add_test(NAME integration_python COMMAND ${GOSSIPOD_SYSTEM_PYTHON} -B ${here}/smoke.py)
set_tests_properties(integration_python PROPERTIES LABELS integration TIMEOUT 60
  ENVIRONMENT PYTHONPATH=${PROJECT_BINARY_DIR}/python)
add_dependencies(tests_integration gossipod_python)

add_test(NAME packages_python_wheel COMMAND ${here}/prepare.sh)
set_tests_properties(packages_python_wheel PROPERTIES
  LABELS packages TIMEOUT 900 PROCESSORS 2 FIXTURES_SETUP python_wheel)

set(environment GOSSIPOD_COMMAND=$<TARGET_FILE:gossipod_command>
  GOSSIPOD_PEER=${PROJECT_BINARY_DIR}/interop/peer)
foreach(part package install)
  add_test(NAME packages_python_${part} COMMAND ${here}/pytest.sh ${part})
  set_tests_properties(packages_python_${part} PROPERTIES LABELS packages TIMEOUT 600
    FIXTURES_REQUIRED python_wheel ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(packages_python_install PROPERTIES LABELS nightly)
add_dependencies(tests_packages gossipod_command)
if(TARGET gossipod_interop_peer)
  add_dependencies(tests_packages gossipod_interop_peer)
endif()
