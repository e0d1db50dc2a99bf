gossipod_app_sources(catalog explainer.cc explanation.cc reach_tester.cc reach_table.cc recorder.cc)
