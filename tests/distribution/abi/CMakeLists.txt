# The C ABI never changes; the C++ ABI changes only with the soname.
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

  add_test(NAME abi_cxx
    COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/cxx_abi.py ${PROJECT_BINARY_DIR}/abi)
  add_test(NAME abi_cxx_rules COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/cxx_abi_test.py)
  set_tests_properties(abi_cxx_rules PROPERTIES LABELS packages TIMEOUT 900)
  set_tests_properties(abi_cxx PROPERTIES LABELS builds TIMEOUT 900 PROCESSORS 2
    SKIP_RETURN_CODE 77)
endif()
