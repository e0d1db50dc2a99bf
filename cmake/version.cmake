# Reads include/gossipod/version.h: gossipod_version is what project() gets.
#
# gossipod_abi names what programs linked against this version may run with: until 1.0 releases that
# differ in the last number only, from then on all with the same first one. It is in the soname, so
# that the loader refuses others, and in the symbols' version, so that two may share a process.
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
