# The installed library: the objects of all layers, linked as a static and a shared library without
# recompiling.
get_property(objects GLOBAL PROPERTY gossipod_objects)
get_property(links GLOBAL PROPERTY gossipod_links)
list(REMOVE_DUPLICATES links)
set(export_map ${PROJECT_BINARY_DIR}/gossipod.map)
configure_file(${CMAKE_CURRENT_LIST_DIR}/gossipod.map.in ${export_map} @ONLY)

foreach(kind STATIC SHARED)
  string(TOLOWER ${kind} suffix)
  set(target gossipod_library_${suffix})
  add_library(${target} ${kind})
  add_library(gossipod::${suffix} ALIAS ${target})
  foreach(layer IN LISTS objects)
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:${layer}>)
  endforeach()
  target_include_directories(${target} INTERFACE
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_link_libraries(${target} PRIVATE ${links})
  target_compile_features(${target} INTERFACE cxx_std_20)
  set_target_properties(${target} PROPERTIES
    OUTPUT_NAME gossipod LINKER_LANGUAGE CXX EXPORT_NAME ${suffix})
  if(NOT suffix IN_LIST gossipod_kinds)  # built only if a target links it
    set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL TRUE)
  endif()
endforeach()
list(GET gossipod_kinds 0 kind)
add_library(gossipod::gossipod ALIAS gossipod_library_${kind})

target_compile_definitions(gossipod_library_static INTERFACE GOSSIPOD_STATIC)
# The libraries that the C++ compiler links implicitly and the C compiler does not.
set(gossipod_cxx_runtime ${CMAKE_CXX_IMPLICIT_LINK_LIBRARIES})
list(FILTER gossipod_cxx_runtime INCLUDE REGEX "^(stdc\\+\\+|c\\+\\+|c\\+\\+abi|m)$")
list(REMOVE_DUPLICATES gossipod_cxx_runtime)
foreach(library IN LISTS gossipod_cxx_runtime)
  target_link_libraries(gossipod_library_static INTERFACE $<$<LINK_LANGUAGE:C>:${library}>)
endforeach()
# Hidden visibility hides internal symbols. The version script also hides standard library
# templates, whose visibility we cannot set.
target_link_options(gossipod_library_shared PRIVATE -Wl,--version-script=${export_map})
target_link_libraries(gossipod_library_shared PRIVATE ${gossipod_static_runtime})
set_target_properties(gossipod_library_shared PROPERTIES
  VERSION ${PROJECT_VERSION} SOVERSION ${gossipod_abi} LINK_DEPENDS ${export_map})
foreach(sanitizer IN LISTS GOSSIPOD_SANITIZE)
  target_link_options(gossipod_library_shared PRIVATE -fsanitize=${sanitizer})
endforeach()
