# Each translations/mdash_<language>.ts becomes the resource :/languages/<language>.qm.
find_program(MDASH_LRELEASE NAMES lrelease-qt6 lrelease HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} REQUIRED)
file(GLOB translations CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/translations/mdash_*.ts)
set(catalogues "")
foreach(translation IN LISTS translations)
    string(REGEX REPLACE ".*/mdash_(.+)\\.ts$" "${CMAKE_CURRENT_BINARY_DIR}/\\1.qm" catalogue ${translation})
    add_custom_command(OUTPUT ${catalogue} COMMAND ${MDASH_LRELEASE} -silent -nounfinished ${translation} -qm ${catalogue}
        DEPENDS ${translation} VERBATIM)
    list(APPEND catalogues ${catalogue})
endforeach()

mdash_add_library(mdash_languages SOURCES language.cpp LINKS mdash_base)
qt_add_resources(mdash_languages mdash_language_files PREFIX /languages BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${catalogues})

# For the console and the renderer, which translate server texts; not linked into the server.
mdash_add_library(mdash_servertexts SOURCES servertexts.cpp LINKS mdash_base)
target_include_directories(mdash_servertexts PRIVATE ${PROJECT_SOURCE_DIR}/translations)
