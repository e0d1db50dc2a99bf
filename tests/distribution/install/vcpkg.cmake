# cmake -DPORT_DIR=<the port> -DLINKAGE=static -DFEATURES=asio;cares -DFOLDER=<a folder>
#       -DOPTIONS=<for cmake> -P vcpkg.cmake
#
# Runs the port without vcpkg, using mocks of its documented functions, for one build type. The
# resulting package is in FOLDER/packages.
cmake_minimum_required(VERSION 4.4)
set(PORT gossipod)
set(CURRENT_PORT_DIR ${PORT_DIR})
set(CURRENT_PACKAGES_DIR ${FOLDER}/packages)
set(VCPKG_LIBRARY_LINKAGE ${LINKAGE})
file(REMOVE_RECURSE ${CURRENT_PACKAGES_DIR})

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

function(vcpkg_check_features)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "OUT_FEATURE_OPTIONS" "FEATURES")
  set(options "")
  while(arg_FEATURES)
    list(POP_FRONT arg_FEATURES feature option)
    if(feature IN_LIST FEATURES)
      list(APPEND options -D${option}=ON)
    else()
      list(APPEND options -D${option}=OFF)
    endif()
  endwhile()
  set(${arg_OUT_FEATURE_OPTIONS} ${options} PARENT_SCOPE)
endfunction()

function(vcpkg_cmake_configure)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "SOURCE_PATH" "OPTIONS")
  set(shared OFF)
  if(VCPKG_LIBRARY_LINKAGE STREQUAL "dynamic")
    set(shared ON)
  endif()
  run(${CMAKE_COMMAND} -S ${arg_SOURCE_PATH} -B ${FOLDER}/build -G Ninja ${arg_OPTIONS} ${OPTIONS}
    -DBUILD_SHARED_LIBS=${shared} -DCMAKE_INSTALL_PREFIX=${CURRENT_PACKAGES_DIR})
endfunction()

function(vcpkg_cmake_install)
  run(${CMAKE_COMMAND} --build ${FOLDER}/build --parallel 2)
  run(${CMAKE_COMMAND} --install ${FOLDER}/build)
endfunction()

function(vcpkg_cmake_config_fixup)  # would move them to share/gossipod
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "CONFIG_PATH" "")
  if(NOT EXISTS ${CURRENT_PACKAGES_DIR}/${arg_CONFIG_PATH}/gossipod-config.cmake)
    message(FATAL_ERROR "The port looks for its package files in ${arg_CONFIG_PATH}")
  endif()
endfunction()

function(vcpkg_fixup_pkgconfig)
endfunction()

function(vcpkg_copy_tools)  # would move it to tools/gossipod
  if(NOT EXISTS ${CURRENT_PACKAGES_DIR}/bin/gossipod)
    message(FATAL_ERROR "The port looks for a command that was not installed")
  endif()
endfunction()

function(vcpkg_install_copyright)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "" "FILE_LIST")
  file(COPY_FILE ${arg_FILE_LIST} ${CURRENT_PACKAGES_DIR}/share/${PORT}/copyright)
endfunction()

include(${PORT_DIR}/portfile.cmake)
