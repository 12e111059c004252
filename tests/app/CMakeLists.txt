# Qt Tests that need real nodes. test_<name>.py starts the nodes and runs "console-steps tst_<topic> [function]".
file(GLOB sources CONFIGURE_DEPENDS tst_*.cpp)
file(GLOB shellSources CONFIGURE_DEPENDS shell/tst_*.cpp)
add_executable(console-steps ${sources} ${shellSources})
set_target_properties(console-steps PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD ON UNITY_BUILD_MODE GROUP
    UNITY_BUILD_CODE_BEFORE_INCLUDE "#include \"support/testclass.h\"")
foreach(source IN LISTS sources)
    mdash_batch_test(console-steps ${source})
endforeach()
set_source_files_properties(${shellSources} PROPERTIES UNITY_GROUP shell) # their helpers have short names
target_link_libraries(console-steps PRIVATE mdash_console_windows mdash_test_main Qt6::Test)
target_include_directories(console-steps PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(console-steps PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
mdash_compile_as_test(console-steps)

add_library(testhosts MODULE testhosts.cpp)
target_link_libraries(testhosts PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(console-steps testhosts)
