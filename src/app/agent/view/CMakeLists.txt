gossipod_app_sources(catalog view_driver.cc view_machine.cc)
