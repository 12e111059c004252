# The node of a made-up next release, for tests of upgrades: the same program, linked with another release number and with more
# migrations beside those of the product. It stands beside metrics-dashboard-server.
add_executable(metrics-dashboard-server-next EXCLUDE_FROM_ALL schemarelease.cpp)
file(GLOB migrations CONFIGURE_DEPENDS migrations/*.sql)
qt_add_resources(metrics-dashboard-server-next next_migrations PREFIX /migrations BASE ${CMAKE_CURRENT_SOURCE_DIR}/migrations FILES ${migrations})
target_link_libraries(metrics-dashboard-server-next PRIVATE mdash_main)
target_precompile_headers(metrics-dashboard-server-next REUSE_FROM mdash_base)
set_target_properties(metrics-dashboard-server-next PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/server)
