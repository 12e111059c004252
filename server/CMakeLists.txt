if(MDASH_WEB)
    add_subdirectory(web)
endif()
add_subdirectory(platform)
add_subdirectory(features)

# One library a layer, from the rooms that the features named. A layer sees the ones before it.
get_property(stores GLOBAL PROPERTY MDASH_STORE_SOURCES)
get_property(services GLOBAL PROPERTY MDASH_SERVICE_SOURCES)
get_property(routes GLOBAL PROPERTY MDASH_ROUTES_SOURCES)
find_package(PkgConfig REQUIRED)
pkg_check_modules(yaml REQUIRED IMPORTED_TARGET yaml-cpp)
find_package(Snappy REQUIRED)
mdash_add_library(mdash_stores SOURCES ${stores} LINKS mdash_cluster mdash_storage mdash_crypto mdash_api)
mdash_add_library(mdash_services SOURCES ${services} LINKS mdash_stores mdash_licence mdash_feature mdash_http mdash_net mdash_api mdash_panels mdash_queries PRIVATE_LINKS PkgConfig::yaml Snappy::snappy)
mdash_add_library(mdash_routes SOURCES ${routes} LINKS mdash_services mdash_webfiles)
qt_add_resources(mdash_routes mdash_dashboard_files PREFIX /dashboards BASE ${PROJECT_SOURCE_DIR}/resources/dashboards
    FILES ${PROJECT_SOURCE_DIR}/resources/dashboards/home.json)
add_subdirectory(runtime)
add_subdirectory(issuer)

add_executable(metrics-dashboard-server main.cpp commandline.cpp)
target_link_libraries(metrics-dashboard-server PRIVATE mdash_runtime)
target_precompile_headers(metrics-dashboard-server REUSE_FROM mdash_base)
