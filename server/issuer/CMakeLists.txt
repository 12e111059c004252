# Issues licences.
add_executable(metrics-dashboard-licence main.cpp issuercommands.cpp)
target_link_libraries(metrics-dashboard-licence PRIVATE mdash_licence)
target_precompile_headers(metrics-dashboard-licence REUSE_FROM mdash_base)
