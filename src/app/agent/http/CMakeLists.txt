gossipod_app_sources(catalog access.cc connection.cc message.cc origin.cc request_parser.cc
                     server.cc)
target_include_directories(gossipod_app SYSTEM PRIVATE ${GOSSIPOD_BEAST_INCLUDE})
