# The Python package: python/gossipod, the shared library and its cffi declarations.
#
# pip configures with GOSSIPOD_PYTHON and installs the component "python". In a build with tests,
# the `python` directory can be imported directly.
option(GOSSIPOD_PYTHON "Build the Python package (needs Python 3.15 with cffi)" OFF)
if(NOT GOSSIPOD_PYTHON AND (NOT GOSSIPOD_TESTS OR GOSSIPOD_SANITIZE))
  return()
endif()

if(GOSSIPOD_PYTHON)
  find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
  set(python ${Python3_EXECUTABLE})
else()
  set(python ${GOSSIPOD_VENV_PYTHON})
endif()

set(sources ${PROJECT_SOURCE_DIR}/python)
set(package ${PROJECT_BINARY_DIR}/python/gossipod)
add_custom_command(OUTPUT ${package}/_declarations.py
  COMMAND ${python} -B ${sources}/declarations.py ${package}/_declarations.py
  DEPENDS ${sources}/declarations.py include/gossipod/c.h include/gossipod/version.h
  COMMENT "Extracting the cffi declarations from c.h"
  VERBATIM)
add_custom_command(OUTPUT ${package}/libgossipod.so
  COMMAND ${CMAKE_COMMAND} -E create_symlink $<TARGET_FILE:gossipod::shared>
          ${package}/libgossipod.so
  VERBATIM)
add_custom_target(gossipod_python
  DEPENDS ${package}/_declarations.py ${package}/libgossipod.so gossipod::shared)
if(NOT GOSSIPOD_PYTHON)
  add_dependencies(gossipod_python gossipod_venv)
endif()

file(MAKE_DIRECTORY ${package})
if(GOSSIPOD_PYTHON)
  # Installed as a file, because a target's symlinks would become copies in a wheel.
  install(FILES $<TARGET_FILE:gossipod::shared> DESTINATION gossipod RENAME libgossipod.so
          COMPONENT python EXCLUDE_FROM_ALL)
  install(FILES ${package}/_declarations.py DESTINATION gossipod
          COMPONENT python EXCLUDE_FROM_ALL)
else()
  file(GLOB modules CONFIGURE_DEPENDS ${sources}/gossipod/*.py ${sources}/gossipod/py.typed)
  foreach(module IN LISTS modules)
    cmake_path(GET module FILENAME name)
    file(CREATE_LINK ${module} ${package}/${name} SYMBOLIC)
  endforeach()
endif()
