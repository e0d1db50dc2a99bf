gossipod_app_sources(catalog contact_test.cc host_table.cc view_status.cc)
