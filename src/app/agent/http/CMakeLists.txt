gossipod_app_sources(catalog access.cc connection.cc message.cc origin.cc request_parser.cc
                     server.cc)
