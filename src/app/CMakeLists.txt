# The command. It uses the public headers and the helpers that tools/tidy.py lists. Everything
# except main() is in an archive, which tests link too.

# For --version: the I/O backends that are compiled in, and the linked libraries.
set(transports "")
set(libraries "OpenSSL ${OPENSSL_VERSION}" "zlib ${ZLIB_VERSION_STRING}")
if(GOSSIPOD_WITH_ASIO)
  list(APPEND transports asio)
  file(STRINGS ${GOSSIPOD_ASIO_INCLUDE}/asio/version.hpp asio_version REGEX "define ASIO_VERSION ")
  if(asio_version MATCHES "// ([0-9.]+)")  # "#define ASIO_VERSION 102201 // 1.22.1"
    list(APPEND libraries "Asio ${CMAKE_MATCH_1}")
  else()
    list(APPEND libraries Asio)
  endif()
endif()
get_property(links GLOBAL PROPERTY gossipod_links)
list(REMOVE_DUPLICATES links)
foreach(link IN LISTS links)
  if(link MATCHES "^PkgConfig::(.*)$")
    set(module ${CMAKE_MATCH_1})
    string(REPLACE "libcares" "c-ares" name "${${module}_MODULE_NAME}")
    list(APPEND libraries "${name} ${${module}_VERSION}")
    if(name STREQUAL "liburing")
      list(APPEND transports io_uring)
    endif()
  endif()
endforeach()
if(NOT transports)
  set(transports none)
endif()
list(JOIN transports ", " transports)
list(JOIN libraries ", " libraries)
set(said "GOSSIPOD_TRANSPORTS=\"${transports}\"" "GOSSIPOD_LIBRARIES=\"${libraries}\"")
set_source_files_properties(version.cc PROPERTIES COMPILE_DEFINITIONS "${said}")

add_library(gossipod_app STATIC version.cc)
target_link_libraries(gossipod_app PRIVATE gossipod_options PUBLIC
  gossipod_cluster CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json Threads::Threads)
set_target_properties(gossipod_app PROPERTIES
  UNITY_BUILD ${GOSSIPOD_QUICK_BUILD} UNITY_BUILD_MODE GROUP)
target_compile_options(gossipod_app PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
# Asio 1.22 selects aligned_alloc only if a standard header precedes it. Translation units that
# disagreed would free each other's memory with the wrong function.
target_compile_options(gossipod_app PRIVATE "SHELL:-include cstddef")

# gossipod_app_sources(group a.cc b.cc ...)
#
# The headers of Asio, CLI11 and JSON take most of the compile time, so each group is compiled as
# one translation unit.
function(gossipod_app_sources group)
  target_sources(gossipod_app PRIVATE ${ARGN})
  set_source_files_properties(${ARGN} TARGET_DIRECTORY gossipod_app PROPERTIES UNITY_GROUP ${group})
endfunction()

gossipod_app_sources(commands reference.cc)

# Shared by all commands.
add_subdirectory(text)
add_subdirectory(os)
add_subdirectory(net)
add_subdirectory(options)
add_subdirectory(seeds)
add_subdirectory(services)
add_subdirectory(checks)

add_subdirectory(node)
add_subdirectory(run)
add_subdirectory(demo)
if(GOSSIPOD_WITH_ASIO)
  target_compile_definitions(gossipod_app PUBLIC GOSSIPOD_WITH_AGENT)
  add_subdirectory(agent)
  add_subdirectory(client)
endif()

add_executable(gossipod_command main.cc)
if(NOT GOSSIPOD_SANITIZE)  # sanitizers bring their own allocator
  target_sources(gossipod_command PRIVATE wiping_allocator.cc)
endif()
set_target_properties(gossipod_command PROPERTIES
  OUTPUT_NAME gossipod RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
target_link_libraries(gossipod_command PRIVATE gossipod_options gossipod_app)
target_link_options(gossipod_command PRIVATE LINKER:-z,now)  # see os/eager_binding.h
# The kernel maps code in blocks, so unused functions would add to the agent's resident memory.
target_link_options(gossipod_command PRIVATE
  $<$<NOT:$<CONFIG:Debug,RelWithDebInfo>>:LINKER:--gc-sections>)
if(GOSSIPOD_INSTALL)
  install(TARGETS gossipod_command RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  # tools/command_files.py generates their lists of options.
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/man/gossipod.1
    DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/gossipod.bash RENAME gossipod
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/_gossipod
    DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
  install(FILES ${PROJECT_SOURCE_DIR}/packaging/completion/gossipod.fish
    DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
endif()
