# The desktop console. Each layer may depend on the layers defined above it in this file.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Charts Svg DBus Network WebSockets)
find_package(Qt6Keychain REQUIRED)

# mdash_add_console_library(<name> <folder> LINKS …) builds a library from all sources in the folder. Nearly every class here has signals,
# so CMake creates the unity batches, and each source includes the moc output of its header.
function(mdash_add_console_library name folder)
    file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
    if(folder MATCHES "^pages/")
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
    endif()
    list(FILTER sources EXCLUDE REGEX "/(main|commandline)[.]cpp$")
    mdash_add_library(${name} SOURCES ${sources} ${ARGN})
    set_target_properties(${name} PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD "${CMAKE_UNITY_BUILD}" UNITY_BUILD_BATCH_SIZE 40)
    target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
endfunction()

mdash_add_console_library(mdash_console_client client
    LINKS mdash_viewreader mdash_servertexts Qt6::Network
    PRIVATE_LINKS qt6keychain Qt6::WebSockets)
mdash_add_console_library(mdash_console_models models LINKS mdash_console_client mdash_panels)
mdash_add_console_library(mdash_console_widgets widgets
    LINKS mdash_console_models mdash_drawing Qt6::Widgets
    PRIVATE_LINKS Qt6::Charts Qt6::Svg)
qt_add_resources(mdash_console_widgets mdash_console_icons PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources/data/icons FILES ${PROJECT_SOURCE_DIR}/resources/data/icons/icons.json)
qt_add_resources(mdash_console_widgets mdash_console_logo PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources/packaging
    FILES ${PROJECT_SOURCE_DIR}/resources/packaging/metrics-dashboard-console.svg)
mdash_add_console_library(mdash_console_shell shell LINKS mdash_console_widgets mdash_languages Qt6::DBus)

# The headers that most pages include.
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
add_library(mdash_console_headers STATIC ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
target_link_libraries(mdash_console_headers PRIVATE mdash_console_widgets)
get_target_property(headers mdash_base PRECOMPILE_HEADERS)
mdash_precompile(mdash_console_headers ${headers} <QAction> <QBoxLayout> <QCheckBox> <QComboBox> <QFormLayout> <QKeyEvent>
    <QLabel> <QLineEdit> <QPlainTextEdit> <QPushButton> <QSplitter> <QTabWidget> <client/clusterclient.h> <models/jobs.h>
    <models/offthread.h> <models/texts.h> <models/writerequests.h> <widgets/banner.h> <widgets/buttons.h> <widgets/card.h>
    <widgets/filterbar.h> <widgets/icons.h> <widgets/page.h> <widgets/rowsview.h>)

# Each page is a separate library, so that no page can depend on another.
file(GLOB pages RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/pages CONFIGURE_DEPENDS pages/*)
foreach(page IN LISTS pages)
    mdash_add_console_library(mdash_console_page_${page} pages/${page} LINKS mdash_console_widgets)
endforeach()
target_link_libraries(mdash_console_page_settings PUBLIC mdash_console_shell)
list(TRANSFORM pages PREPEND mdash_console_page_)

mdash_add_console_library(mdash_console_windows ${CMAKE_CURRENT_SOURCE_DIR} LINKS ${pages} mdash_console_shell)
set_target_properties(${pages} mdash_console_shell mdash_console_windows PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM mdash_console_headers)

add_executable(metrics-dashboard-console main.cpp commandline.cpp)
target_link_libraries(metrics-dashboard-console PRIVATE mdash_console_windows)
target_compile_definitions(metrics-dashboard-console PRIVATE MDASH_VERSION="${PROJECT_VERSION}")
target_precompile_headers(metrics-dashboard-console REUSE_FROM mdash_base)
