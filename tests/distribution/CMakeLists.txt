# How gossipod is built, packaged and installed.
add_subdirectory(abi)
add_subdirectory(builds)
add_subdirectory(install)
add_subdirectory(packages)
add_subdirectory(ports)
add_subdirectory(containers)
add_subdirectory(systemd)
