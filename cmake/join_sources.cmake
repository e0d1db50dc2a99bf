# cmake -DGOSSIPOD_BUILD=<folder> -P join_sources.cmake <output> <source ...>
#
# Concatenates the sources; see quick_build.cmake. Compiler diagnostics refer to the original files
# and lines, relative to the build directory.
set(text "")
math(EXPR last "${CMAKE_ARGC} - 1")
foreach(at RANGE 5 ${last})
  set(source ${CMAKE_ARGV${at}})
  get_filename_component(name ${source} NAME_WE)
  file(READ ${source} content)
  string(REPLACE "\nnamespace {\n"
    "\nnamespace in_${name} {} using namespace in_${name}; namespace in_${name} {\n"
    content "${content}")
  file(RELATIVE_PATH shown ${GOSSIPOD_BUILD} ${source})
  string(APPEND text "#line 1 \"${shown}\"\n${content}\n")
endforeach()
file(WRITE ${CMAKE_ARGV4} "${text}")
