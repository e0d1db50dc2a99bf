# Only the Conan recipe installs this file. The static library links pkg-config's targets, which
# are defined here from the packages that CMakeDeps generates. A consumer therefore needs neither
# pkg-config nor PkgConfigDeps.
function(gossipod_from_conan module package target)
  find_package(${package} QUIET CONFIG NO_CMAKE_SYSTEM_PATH NO_SYSTEM_ENVIRONMENT_PATH)
  if(TARGET ${target} AND NOT TARGET PkgConfig::${module})
    add_library(PkgConfig::${module} INTERFACE IMPORTED)
    target_link_libraries(PkgConfig::${module} INTERFACE ${target})
  endif()
endfunction()

gossipod_from_conan(liburing liburing liburing::liburing)
gossipod_from_conan(cares c-ares c-ares::cares)
gossipod_from_conan(re2 re2 re2::re2)
