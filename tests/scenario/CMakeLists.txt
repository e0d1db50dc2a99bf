# Whole clusters in virtual time.
if(GOSSIPOD_SIM)
  gossipod_test(scenario_stories USES sim LABELS scenario TIMEOUT 600
    SOURCES diagram_test.cc islands_test.cc joins_test.cc lamport_test.cc levels_test.cc
            mass_joins_test.cc moving_test.cc rollout_test.cc splits_test.cc stories_test.cc)
  gossipod_test(scenario_chaos USES sim LABELS scenario TIMEOUT 900
    SOURCES chaos.cc chaos_test.cc chaos_tools_test.cc excuses.cc faults.cc last_calls_test.cc)
  gossipod_test(scenario_dissemination USES sim LABELS scenario TIMEOUT 900
    SOURCES convergence_test.cc dissemination.cc dissemination_bursts_test.cc dissemination_test.cc
            dissemination_traffic_test.cc)
  gossipod_test(scenario_dissemination_large USES sim LABELS theory TIMEOUT 900
    SOURCES dissemination.cc dissemination_large_test.cc)
  if(NOT GOSSIPOD_SANITIZE)  # it is about numbers, not about memory
    gossipod_test(scenario_experiments
      USES experiments SOURCES experiments_test.cc LABELS scenario TIMEOUT 300)
  endif()
  gossipod_test(scenario_schedules
    USES schedules
    SOURCES healing_test.cc healthy_members_test.cc after_leave_test.cc
      schedule_checks_test.cc schedules_test.cc
    LABELS scenario TIMEOUT 600)
  gossipod_test(scenario_contract
    USES contract SOURCES contract_checks_test.cc contract_test.cc LABELS scenario TIMEOUT 900)
  gossipod_test(scenario_delivery
    USES sim
    SOURCES catch_up_test.cc congestion_test.cc delivery_test.cc interrupted_leave_test.cc
      orphaned_backlog_test.cc packet_connections_test.cc reordering_test.cc
    LABELS scenario TIMEOUT 900)
  gossipod_test(scenario_state
    USES sim
    SOURCES state_cost_test.cc state_faults_test.cc state_paths_test.cc state_sync_test.cc
    LABELS scenario TIMEOUT 900)
  gossipod_test(scenario_state_crowd USES sim SOURCES state_crowd_test.cc LABELS theory TIMEOUT 900)
  gossipod_test(scenario_steady_state
    USES sim LINKS gossipod_heap_calls SOURCES steady_state_test.cc LABELS scenario)
endif()
gossipod_test(scenario_virtual_cluster
  USES cluster SOURCES accusations_test.cc virtual_cluster_test.cc LABELS scenario TIMEOUT 600)

# Numbers that theory and the papers give; CONTRIBUTING.md.
gossipod_test(scenario_theory_swim
  USES swim ring
  SOURCES theory_swim_test.cc
  LABELS theory
  TIMEOUT 900)
gossipod_test(scenario_theory_lifeguard
  USES swim
  SOURCES theory_lifeguard_test.cc theory_crowd.cc
  LABELS theory)
gossipod_test(scenario_theory_gossip
  USES swim ring
  SOURCES theory_gossip_test.cc
  LABELS theory
  TIMEOUT 900)

add_subdirectory(explorer)
