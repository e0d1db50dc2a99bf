gossipod_app_sources(agent
  event_filter.cc event_script.cc journal_format.cc known_instances.cc script_journal.cc
  script_queue.cc script_run.cc scripts.cc)
