# One checker for the guarantees of delivery and state, and a generator that feeds it: README.md.
add_library(gossipod_checker STATIC
  checker/convergence_checks.cc checker/delivery_checks.cc checker/event_checks.cc
  checker/json_lines.cc checker/leave_checks.cc checker/links.cc checker/message_checks.cc
  checker/model.cc checker/process.cc checker/read_checks.cc checker/report.cc checker/shrink.cc
  checker/spans.cc checker/sync_checks.cc)
gossipod_quick(gossipod_checker)
# It takes as long to compile as all the others.
set_source_files_properties(checker/json_lines.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(gossipod_checker PUBLIC ${PROJECT_SOURCE_DIR}/sim)
target_link_libraries(gossipod_checker
  PUBLIC gossipod_base PRIVATE gossipod_options nlohmann_json::nlohmann_json)

add_library(gossipod_contract STATIC
  generator/application.cc generator/episodes.cc generator/generate.cc generator/migration.cc
  generator/network.cc generator/plan.cc generator/process_loop.cc generator/schedule.cc)
gossipod_quick(gossipod_contract)
target_link_libraries(gossipod_contract
  PUBLIC gossipod_checker gossipod_cluster gossipod_schedules PRIVATE gossipod_options)
set_target_properties(gossipod_checker gossipod_contract PROPERTIES GOSSIPOD_NOT_FUZZED ON)

if(GOSSIPOD_COMMAND)
  add_executable(contract main.cc)
  set_target_properties(contract PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  target_link_libraries(contract
    PRIVATE gossipod_options gossipod_contract Threads::Threads CLI11::CLI11)
endif()
