# Installs the agent's systemd unit and the definition of its user.
set(GOSSIPOD_UNIT_DIR lib/systemd/system CACHE STRING "Where the unit for systemd is installed")
cmake_path(SET systemd_files NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../packaging/systemd)
install(FILES ${systemd_files}/gossipod-agent.service DESTINATION ${GOSSIPOD_UNIT_DIR})
install(FILES ${systemd_files}/sysusers.conf RENAME gossipod.conf DESTINATION lib/sysusers.d)
