# Qt Tests that need real nodes. test_<name>.py starts the nodes and runs the program console-<name>.
add_custom_target(console-steps)

function(mdash_add_console_test program)
    add_executable(${program} ${ARGN})
    set_target_properties(${program} PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD OFF)
    target_link_libraries(${program} PRIVATE mdash_console_windows Qt6::Test)
    target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
    target_compile_definitions(${program} PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
    mdash_compile_as_test(${program})
    add_dependencies(console-steps ${program})
endfunction()

file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS tst_*.cpp)
foreach(source IN LISTS sources)
    string(REGEX REPLACE "^tst_(.*)[.]cpp$" "console-\\1" program ${source})
    mdash_add_console_test(${program} ${source})
endforeach()

add_library(testhosts MODULE testhosts.cpp)
target_link_libraries(testhosts PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(console-faults testhosts)

# The test classes in shell/ compile as one batch into one program: console-shell tst_<topic> [function].
file(GLOB sources CONFIGURE_DEPENDS shell/tst_*.cpp)
mdash_add_console_test(console-shell ${sources})
set_target_properties(console-shell PROPERTIES UNITY_BUILD ON)
target_include_directories(console-shell PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(console-shell PRIVATE mdash_test_main)
