# Qt Test that needs real nodes: test_windows.py starts them, and it.
add_executable(console-windows tst_windows.cpp)
set_target_properties(console-windows PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD OFF)
target_link_libraries(console-windows PRIVATE mdash_console_desk Qt6::Test)
target_compile_definitions(console-windows PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
target_precompile_headers(console-windows REUSE_FROM mdash_base)
