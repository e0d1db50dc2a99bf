if(NOT GOSSIPOD_WITH_OUTLETS)
  target_sources(gossipod_agent PRIVATE absent.cc)
  return()
endif()

target_sources(gossipod_agent PRIVATE
  directory.cc event_log.cc explainer.cc explanation.cc feed.cc inbox.cc member_json.cc outlets.cc
  reach.cc reach_table.cc recorder.cc target_file.cc targets.cc tracker.cc
  api/body.cc api/keys.cc api/monitoring.cc api/page.cc api/reads.cc api/router.cc api/writes.cc
  http/access.cc http/connection.cc http/message.cc http/request_parser.cc http/server.cc)
add_subdirectory(dns)
target_link_libraries(gossipod_agent PRIVATE OpenSSL::Crypto)
target_include_directories(gossipod_agent SYSTEM PRIVATE ${GOSSIPOD_BEAST_INCLUDE})

# The page's files, as rows of the table in api/page.cc.
set(type.html "text/html; charset=utf-8")
set(type.css "text/css; charset=utf-8")
set(type.js "text/javascript; charset=utf-8")
set(type.svg "image/svg+xml")
file(GLOB files CONFIGURE_DEPENDS ui/*.html ui/*.css ui/*.js ui/*.svg)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})
set(rows "")
foreach(file IN LISTS files)
  get_filename_component(name ${file} NAME)
  get_filename_component(suffix ${file} LAST_EXT)
  file(SIZE ${file} size)
  file(READ ${file} bytes HEX)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
  string(APPEND rows "{\"${name}\", \"${type${suffix}}\", {\"${bytes}\", ${size}}},\n")
endforeach()
file(CONFIGURE OUTPUT embedded/page_files.inc CONTENT "@rows@" @ONLY)
target_include_directories(gossipod_agent SYSTEM PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/embedded)
