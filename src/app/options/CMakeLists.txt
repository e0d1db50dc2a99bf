gossipod_app_sources(commands
  COLD flag_hint.cc flags.cc front_ends.cc help_page.cc key_sources.cc)
