# Installs the agent's systemd unit and the definition of its user.
set(GOSSIPOD_UNIT_DIR lib/systemd/system CACHE STRING "Where the unit for systemd is installed")
cmake_path(SET systemd_files NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../packaging/systemd)
set(unit_file ${systemd_files}/gossipod-agent.service)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${unit_file})
file(READ ${unit_file} unit)
file(CONFIGURE OUTPUT gossipod-agent.service CONTENT "@unit@" @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/gossipod-agent.service DESTINATION ${GOSSIPOD_UNIT_DIR})
install(FILES ${systemd_files}/sysusers.conf RENAME gossipod.conf DESTINATION lib/sysusers.d)
