# The simulator: production code in virtual time. Not part of the library.
add_library(gossipod_sim STATIC experiments/variant.cc state_checker.cc valve.cc world.cc)
gossipod_quick(gossipod_sim)
target_include_directories(gossipod_sim PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(gossipod_sim PUBLIC gossipod_runtime PRIVATE gossipod_options)

# What the detector can do, as numbers: docs/experiments.md.
add_library(gossipod_experiments STATIC
  experiments/catalogue.cc experiments/detection.cc experiments/document.cc experiments/failure.cc
  experiments/false_positives.cc experiments/lifeguard.cc experiments/measures.cc
  experiments/outcome.cc experiments/pool.cc experiments/results.cc experiments/run_cache.cc
  experiments/summary.cc experiments/testbed.cc experiments/text.cc)
gossipod_quick(gossipod_experiments)
# Its local names would hide those of the other files.
set_source_files_properties(experiments/lifeguard.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(gossipod_experiments PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/experiments)
target_link_libraries(gossipod_experiments
  PUBLIC gossipod_sim Threads::Threads PRIVATE gossipod_options nlohmann_json::nlohmann_json)
if(GOSSIPOD_COMMAND)
  add_executable(experiments experiments/main.cc)
  set_target_properties(experiments PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  target_link_libraries(experiments PRIVATE gossipod_options gossipod_experiments CLI11::CLI11)
endif()

# Seeded combinations of faults, and the detector's guarantees under them: CONTRIBUTING.md.
add_library(gossipod_schedules STATIC
  schedules/bounds.cc schedules/death_checks.cc schedules/generator.cc schedules/healing_checks.cc
  schedules/history.cc schedules/injector.cc schedules/isolation_checks.cc
  schedules/run.cc schedules/schedule.cc schedules/summary.cc schedules/trial.cc schedules/truth.cc
  schedules/warm_up.cc)
gossipod_quick(gossipod_schedules)
target_include_directories(gossipod_schedules PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/experiments)
target_link_libraries(gossipod_schedules PUBLIC gossipod_sim PRIVATE gossipod_options)
if(GOSSIPOD_COMMAND)
  add_executable(schedules schedules/main.cc)
  set_target_properties(schedules PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  target_link_libraries(schedules
    PRIVATE gossipod_options gossipod_schedules Threads::Threads CLI11::CLI11)
endif()

set_target_properties(gossipod_sim PROPERTIES GOSSIPOD_NOT_FUZZED ON)

add_subdirectory(contract)
