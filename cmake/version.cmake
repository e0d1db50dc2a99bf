# Reads include/gossipod/version.h and sets gossipod_version for project().
#
# gossipod_abi identifies ABI-compatible releases: major.minor before 1.0, and major afterwards. It
# is part of the soname, so that the loader rejects other releases, and of the symbol version, so
# that two ABIs can coexist in one process.
set(version_header ${CMAKE_CURRENT_LIST_DIR}/../include/gossipod/version.h)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${version_header})
foreach(part MAJOR MINOR PATCH)
  file(STRINGS ${version_header} line REGEX "^#define GOSSIPOD_VERSION_${part} [0-9]+$")
  string(REGEX REPLACE ".* " "" ${part} "${line}")
endforeach()
set(gossipod_version ${MAJOR}.${MINOR}.${PATCH})
if(MAJOR EQUAL 0)
  set(gossipod_abi 0.${MINOR})
else()
  set(gossipod_abi ${MAJOR})
endif()
