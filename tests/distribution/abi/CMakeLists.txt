# The C ABI never changes.
if(NOT GOSSIPOD_SANITIZE)
  foreach(kind symbols types)
    add_test(NAME abi_${kind}
      COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/abi_test.py ${kind}
        $<TARGET_FILE:gossipod_library_shared>)
  endforeach()
  set_tests_properties(abi_symbols PROPERTIES LABELS integration)
  set_tests_properties(abi_types PROPERTIES LABELS packages)
  add_dependencies(tests_integration gossipod_library_shared)
  add_dependencies(tests_packages gossipod_library_shared)
endif()
