# The library built as few do it: without liburing, and without exceptions. Each is a build of its
# own, of the library and one small program. And what compilers say of its users' mistakes.
if(NOT GOSSIPOD_SANITIZE)
  foreach(variant without_io_uring without_exceptions)
    add_test(NAME builds_${variant}
      COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/builds_test.py ${variant}
        --folder ${PROJECT_BINARY_DIR}/builds --cmake ${CMAKE_COMMAND}
        --compiler ${CMAKE_CXX_COMPILER} --launcher "${CMAKE_CXX_COMPILER_LAUNCHER}")
    set_tests_properties(builds_${variant} PROPERTIES LABELS builds TIMEOUT 900 PROCESSORS 2
      SKIP_RETURN_CODE 77)
  endforeach()
  add_test(NAME builds_borrowed
    COMMAND ${run_python} ${CMAKE_CURRENT_SOURCE_DIR}/borrowed_test.py)
  set_tests_properties(builds_borrowed PROPERTIES LABELS builds TIMEOUT 300)
endif()
