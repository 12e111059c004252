# Benchmarks: built with the tests, run by hand in an optimised build; not tests of ctest.
add_executable(bench_panels bench_panels.cpp)
set_target_properties(bench_panels PROPERTIES AUTOMOC ON)
target_include_directories(bench_panels PRIVATE ${PROJECT_SOURCE_DIR}/tests/unit/panels)
target_link_libraries(bench_panels PRIVATE mdash_options Qt6::Test mdash_panels mdash_api)
target_precompile_headers(bench_panels REUSE_FROM mdash_base)

if(MDASH_CONSOLE)
    add_executable(bench_console bench_console.cpp)
    target_link_libraries(bench_console PRIVATE mdash_console_windows)
    target_compile_definitions(bench_console PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
    target_precompile_headers(bench_console REUSE_FROM mdash_base)
endif()
