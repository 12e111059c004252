# The desktop console. Each layer sees the ones above it in this file.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Charts Svg DBus Network)
find_package(Qt6Keychain REQUIRED)

# mdash_add_console_library(<name> SOURCES … LINKS …): nearly every class here has signals, so CMake makes the batches,
# and each source includes what moc made of its header.
function(mdash_add_console_library name)
    mdash_add_library(${name} ${ARGN})
    set_target_properties(${name} PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD "${CMAKE_UNITY_BUILD}" UNITY_BUILD_BATCH_SIZE 20)
    target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
endfunction()

mdash_add_console_library(mdash_console_client
    SOURCES client/clusterclient.cpp client/clusternews.cpp client/httpline.cpp client/nodeaddress.cpp client/nodesearch.cpp client/signin.cpp client/trustedcertificates.cpp
            client/connectiontest.cpp client/keychain.cpp client/lookout.cpp client/profile.cpp client/profilestore.cpp client/servertext.cpp client/wholefile.cpp client/writeguard.cpp
    LINKS mdash_viewreader Qt6::Network
    PRIVATE_LINKS qt6keychain)
target_include_directories(mdash_console_client PRIVATE ${PROJECT_SOURCE_DIR}/translations)
mdash_add_console_library(mdash_console_models
    SOURCES models/alertingrows.cpp models/clusterrows.cpp models/dashboardrows.cpp models/dashboardtext.cpp models/filteredrows.cpp models/jobs.cpp models/keyedmodel.cpp models/licencetexts.cpp
            models/nodefigures.cpp models/orders.cpp models/peoplerows.cpp models/texts.cpp
            models/alarms.cpp models/auditrows.cpp models/audittrail.cpp models/profilerows.cpp
    LINKS mdash_console_client mdash_panels)
mdash_add_console_library(mdash_console_widgets
    SOURCES widgets/banner.cpp widgets/chart.cpp widgets/clustermap.cpp widgets/colours.cpp widgets/consolestyle.cpp widgets/filterbar.cpp widgets/icons.cpp widgets/page.cpp
            widgets/rowdelegate.cpp widgets/rowsview.cpp widgets/statelabel.cpp widgets/filechoice.cpp
    LINKS mdash_console_models mdash_drawing Qt6::Widgets
    PRIVATE_LINKS Qt6::Charts Qt6::Svg)
qt_add_resources(mdash_console_widgets mdash_console_icons PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources/icons FILES ${PROJECT_SOURCE_DIR}/resources/icons/icons.json)
qt_add_resources(mdash_console_widgets mdash_console_logo PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources/packaging
    FILES ${PROJECT_SOURCE_DIR}/resources/packaging/metrics-dashboard-console.svg)
mdash_add_console_library(mdash_console_shell
    SOURCES shell/clusterbar.cpp shell/clusterswindow.cpp shell/profileform.cpp shell/spokenlanguage.cpp shell/tray.cpp shell/writebar.cpp
            shell/commandpalette.cpp shell/connectpanel.cpp shell/looks.cpp shell/mainwindow.cpp shell/navigation.cpp shell/picture.cpp
    LINKS mdash_console_widgets mdash_languages Qt6::DBus)

# Each page is a library of its own: none sees another.
set(pages overview alerting licence users dashboards audit)
foreach(page IN LISTS pages)
    file(GLOB sources CONFIGURE_DEPENDS pages/${page}/*.cpp)
    mdash_add_console_library(mdash_console_page_${page} SOURCES ${sources} LINKS mdash_console_widgets)
endforeach()
list(TRANSFORM pages PREPEND mdash_console_page_)

mdash_add_console_library(mdash_console_desk SOURCES desk.cpp opencluster.cpp LINKS ${pages} mdash_console_shell)

add_executable(metrics-dashboard-console main.cpp commandline.cpp)
target_link_libraries(metrics-dashboard-console PRIVATE mdash_console_desk)
target_compile_definitions(metrics-dashboard-console PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
target_precompile_headers(metrics-dashboard-console REUSE_FROM mdash_base)
