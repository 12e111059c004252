# Installed next to the server, which starts it.
add_executable(metrics-dashboard-renderer files.cpp main.cpp sheet.cpp ../features/views/rendering/framedsocket.cpp)
set_target_properties(metrics-dashboard-renderer PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/server)
target_link_libraries(metrics-dashboard-renderer PRIVATE mdash_drawing mdash_languages mdash_servertexts)
target_precompile_headers(metrics-dashboard-renderer REUSE_FROM mdash_base)
add_dependencies(metrics-dashboard-server metrics-dashboard-renderer)
