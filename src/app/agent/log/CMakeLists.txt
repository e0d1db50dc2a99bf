gossipod_app_sources(agent console.cc fact_log.cc log.cc readings.cc syslog.cc telemetry.cc)
