# Deliberate faults, each of which the tests must notice: a suite that stays green with them is not
# worth its time. A fault is one source file of the library, damaged by text substitution
# (faults.json) when it is built; it is linked ahead of the archive, which so never contributes the
# sound one. The test programs' own objects are used again: a fault costs one object and one link.
#
# Besides, random ones are tried by hand now and then: make mutants, README.md.
if(GOSSIPOD_SANITIZE)
  return()  # whether the suite notices is no question of sanitizers
endif()
set(faults_json ${CMAKE_CURRENT_SOURCE_DIR}/faults.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${faults_json})
file(READ ${faults_json} faults)

# gossipod_fault(no_buddy): the damaged objects, as gossipod_fault_no_buddy.
function(gossipod_fault fault)
  string(JSON file GET ${faults} ${fault} file)
  string(JSON compiled ERROR_VARIABLE none GET ${faults} ${fault} compiled_in)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/${fault})
  add_custom_command(OUTPUT ${folder}/${file}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/mutate.py ${faults_json} ${fault}
            ${PROJECT_SOURCE_DIR}/src/${file} ${folder}/${file}
    DEPENDS mutate.py ${faults_json} ${PROJECT_SOURCE_DIR}/src/${file}
    COMMENT "Breaking ${file}: ${fault}" VERBATIM)
  set(sources ${folder}/${file})
  if(NOT none)  # a header: the sources that use it, which then find the damaged one first
    string(JSON count LENGTH ${compiled})
    math(EXPR last "${count} - 1")
    foreach(at RANGE ${last})
      string(JSON source GET ${compiled} ${at})
      list(APPEND sources ${PROJECT_SOURCE_DIR}/src/${source})
    endforeach()
  endif()
  add_library(gossipod_fault_${fault} OBJECT EXCLUDE_FROM_ALL ${sources})
  target_include_directories(gossipod_fault_${fault} BEFORE PRIVATE ${folder})
  target_link_libraries(gossipod_fault_${fault} PRIVATE gossipod_options gossipod_swim)
  target_compile_definitions(gossipod_fault_${fault} PRIVATE GOSSIPOD_BUILDING)
  gossipod_quick(gossipod_fault_${fault} SEPARATE)
  target_compile_options(gossipod_fault_${fault} PRIVATE -w)  # broken code may look odd
endfunction()

# gossipod_mutant(<fault> <test program> [argument ...])
function(gossipod_mutant fault program)
  set(name mutant_${fault}_${program})
  add_executable(${name} $<TARGET_OBJECTS:gossipod_fault_${fault}> $<TARGET_OBJECTS:${program}>)
  set_target_properties(${name} PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(${name} PRIVATE $<TARGET_PROPERTY:${program},LINK_LIBRARIES>)
  add_dependencies(tests_fault ${name})
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/must_fail.py
            $<TARGET_FILE:${name}> ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 120 LABELS fault)
endfunction()

string(JSON count LENGTH ${faults})
math(EXPR last "${count} - 1")
foreach(at RANGE ${last})
  string(JSON fault MEMBER ${faults} ${at})
  gossipod_fault(${fault})
  gossipod_mutant(${fault} unit_swim)
endforeach()
# Those two break what the explorer watches: it must be able to fail.
gossipod_mutant(no_refutation explorer --gtest_fail_fast)
gossipod_mutant(stale_accepted explorer --gtest_fail_fast)
