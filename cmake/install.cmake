# What cmake --install does: libraries, headers, a package for CMake and one for pkg-config.
#
# Without GOSSIPOD_INSTALL the rules are there all the same, for the component gossipod alone: CMake
# lets a project export its own targets only if those that they link are exported somewhere.
include(CMakePackageConfigHelpers)

set(apart "")
if(NOT GOSSIPOD_INSTALL)
  set(apart EXCLUDE_FROM_ALL)
endif()
if(NOT PROJECT_IS_TOP_LEVEL)
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME gossipod)
  set(CMAKE_INSTALL_DOCDIR ${CMAKE_INSTALL_DATAROOTDIR}/doc/gossipod)  # it was the parent's
endif()

# What whoever links the archive has to find, once in CMake's words and once in pkg-config's.
set(GOSSIPOD_FIND_DEPENDENCIES "")
set(pc_modules "")
set(pc_libraries "")
foreach(link IN LISTS links)
  if(link STREQUAL "OpenSSL::Crypto")
    string(APPEND GOSSIPOD_FIND_DEPENDENCIES "  find_package(OpenSSL 3 QUIET)\n"
      "  gossipod_needs(${link} libssl-dev)\n")
    list(APPEND pc_modules libcrypto)
    if(PKG_CONFIG_FOUND)
      pkg_check_modules(libcrypto QUIET libcrypto)
    endif()
    list(APPEND pc_libraries -lcrypto ${libcrypto_STATIC_LDFLAGS})
  elseif(link STREQUAL "OpenSSL::SSL")  # found with libcrypto, which it needs
    string(APPEND GOSSIPOD_FIND_DEPENDENCIES "  gossipod_needs(${link} libssl-dev)\n")
    list(PREPEND pc_modules libssl)
    list(PREPEND pc_libraries -lssl)
  elseif(link STREQUAL "ZLIB::ZLIB")
    string(APPEND GOSSIPOD_FIND_DEPENDENCIES "  find_package(ZLIB QUIET)\n"
      "  gossipod_needs(${link} zlib1g-dev)\n")
    list(APPEND pc_modules zlib)
    list(APPEND pc_libraries -lz)
  elseif(link STREQUAL "Threads::Threads")
    string(APPEND GOSSIPOD_FIND_DEPENDENCIES "  find_package(Threads QUIET)\n"
      "  gossipod_needs(${link} libc6-dev)\n")
    set(pc_threads -pthread)
  elseif(link MATCHES "^PkgConfig::(.*)$")
    set(name ${CMAKE_MATCH_1})
    set(package liburing-dev)
    if(name STREQUAL "cares")
      set(package libc-ares-dev)
    elseif(name STREQUAL "re2")
      set(package libre2-dev)
    endif()
    string(APPEND GOSSIPOD_FIND_DEPENDENCIES "  find_package(PkgConfig QUIET)\n"
      "  if(PKG_CONFIG_FOUND)\n"
      "    pkg_check_modules(${name} QUIET IMPORTED_TARGET ${${name}_MODULE_NAME})\n"
      "  endif()\n"
      "  gossipod_needs(${link} \"${package} and pkg-config\")\n")
    list(APPEND pc_modules ${${name}_MODULE_NAME})
    list(APPEND pc_libraries ${${name}_STATIC_LDFLAGS})
  else()
    message(FATAL_ERROR "cmake/install.cmake does not know how users find ${link}")
  endif()
endforeach()

set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/gossipod)
configure_package_config_file(cmake/gossipod-config.cmake.in
  ${PROJECT_BINARY_DIR}/gossipod-config.cmake INSTALL_DESTINATION ${package_folder})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/gossipod-config-version.cmake
  COMPATIBILITY AnyNewerVersion)  # the API stays compatible even when the soname changes

# pkg-config wants to see what stands under Requires.private even for the shared library, which
# needs none of it. So that is said as libraries, which only --static shows.
list(JOIN pc_modules " " pc_modules)
foreach(folder IN LISTS CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES)
  list(REMOVE_ITEM pc_libraries -L${folder})
endforeach()
list(JOIN pc_libraries " " pc_libraries)
list(TRANSFORM gossipod_cxx_runtime PREPEND -l OUTPUT_VARIABLE pc_runtime)
string(JOIN " " pc_runtime ${pc_runtime} ${pc_threads})
if(gossipod_kinds STREQUAL "static")
  set(pc_needs "Libs: -L\${libdir} -lgossipod ${pc_runtime}\nRequires: ${pc_modules}")
else()
  set(pc_needs "Libs: -L\${libdir} -lgossipod")
endif()
# The C++ runtime comes last, because RE2 needs it too.
string(APPEND pc_needs "\nLibs.private: ${pc_libraries} ${pc_runtime}")
# The folders as seen from the file, so that the tree can be moved; absolute ones stay.
file(RELATIVE_PATH pc_prefix /${CMAKE_INSTALL_LIBDIR}/pkgconfig /)
string(REGEX REPLACE "/$" "" pc_prefix "${pc_prefix}")
set(pc_prefix "\${pcfiledir}/${pc_prefix}")
if(IS_ABSOLUTE "${CMAKE_INSTALL_LIBDIR}")
  string(REPLACE " " "\\ " pc_prefix "${CMAKE_INSTALL_PREFIX}")
endif()
foreach(folder LIBDIR INCLUDEDIR)
  string(REPLACE " " "\\ " pc_${folder} "${CMAKE_INSTALL_${folder}}")
  if(NOT IS_ABSOLUTE "${CMAKE_INSTALL_${folder}}")
    string(PREPEND pc_${folder} "\${prefix}/")
  endif()
endforeach()
configure_file(cmake/gossipod.pc.in ${PROJECT_BINARY_DIR}/gossipod.pc @ONLY)

foreach(kind static shared)
  set(how ${apart})
  if(NOT kind IN_LIST gossipod_kinds)
    if(PROJECT_IS_TOP_LEVEL)
      continue()
    endif()
    set(how EXCLUDE_FROM_ALL)
  endif()
  install(TARGETS gossipod_library_${kind} EXPORT gossipod-${kind}
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} ${how}
    LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} ${how})
  install(EXPORT gossipod-${kind} NAMESPACE gossipod:: FILE gossipod-${kind}.cmake
    DESTINATION ${package_folder} ${how})
endforeach()
install(DIRECTORY include/gossipod DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} ${apart}
  FILES_MATCHING PATTERN "*.h")
install(FILES ${PROJECT_BINARY_DIR}/gossipod-config.cmake
              ${PROJECT_BINARY_DIR}/gossipod-config-version.cmake
  DESTINATION ${package_folder} ${apart})
install(FILES ${PROJECT_BINARY_DIR}/gossipod.pc
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig ${apart})
install(FILES LICENSE README.md CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DOCDIR} ${apart})
