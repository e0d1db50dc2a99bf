gossipod_app_sources(catalog explainer.cc explanation.cc reach.cc reach_table.cc recorder.cc)
