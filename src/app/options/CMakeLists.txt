gossipod_app_sources(commands flags.cc help_text.cc key_sources.cc)
