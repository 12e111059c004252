# Builds the browser UI with npm into ${MDASH_WEB_DIST}; the target mdash_web is up to date when the folder is, and the
# library mdash_webfiles holds the files, plain and compressed (features/api/frontend/webfiles.h).
# Nothing built is committed. Node older than 26 (Debian 12 has 18)? Then the pinned one of node/package.json is used.
# npm is looked for during the build, so that it can be installed while C++ compiles.
set(MDASH_WEB_DIST ${CMAKE_CURRENT_BINARY_DIR}/dist CACHE INTERNAL "Folder of the built browser UI")
set(MDASH_WEB_FILES "" CACHE FILEPATH "webfiles.cpp of another build directory, to embed its browser UI instead of building one")
if(MDASH_WEB_FILES)
    mdash_add_library(mdash_webfiles SOURCES ${MDASH_WEB_FILES} LINKS mdash_http)
    return()
endif()

set(node ${CMAKE_CURRENT_BINARY_DIR}/node/bin/node)
set(packages ${CMAKE_CURRENT_BINARY_DIR}/packages.stamp)
add_custom_command(OUTPUT ${packages}
    COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_BINARY_DIR}/node -P ${CMAKE_CURRENT_SOURCE_DIR}/node/fetch.cmake
    COMMAND ${CMAKE_COMMAND} -DNODE_BIN=${CMAKE_CURRENT_BINARY_DIR}/node/bin -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/install.cmake
    COMMAND ${CMAKE_COMMAND} -E touch ${packages}
    DEPENDS package.json package-lock.json install.cmake node/package.json node/package-lock.json node/fetch.cmake
    COMMENT "Installing the packages of the browser UI" VERBATIM)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/*.ts src/*.tsx src/*.js src/*.css tools/*.mjs *.html
     ${PROJECT_SOURCE_DIR}/translations/*.h ${PROJECT_SOURCE_DIR}/translations/*.ts ${PROJECT_SOURCE_DIR}/resources/data/*.json
     ${PROJECT_SOURCE_DIR}/server/features/datasources/sourcetypes.json)
list(FILTER sources EXCLUDE REGEX "\\.test\\.tsx?$")
set(bytes ${CMAKE_CURRENT_BINARY_DIR}/webfiles.bin)
set(table ${CMAKE_CURRENT_BINARY_DIR}/webfiles.cpp)
add_custom_command(OUTPUT ${table}
    COMMAND ${CMAKE_COMMAND} -E chdir ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_COMMAND} -E env MDASH_WEB_OUT=${MDASH_WEB_DIST}
            ${node} node_modules/vite/bin/vite.js build --logLevel warn
    COMMAND ${node} ${CMAKE_CURRENT_SOURCE_DIR}/tools/pack.mjs ${MDASH_WEB_DIST} ${bytes} ${table}
    BYPRODUCTS ${bytes}
    DEPENDS ${sources} ${packages} vite.config.ts mdash_web_types $<TARGET_FILE:mdash_write_types> # all builds share generated/api.ts
    COMMENT "Building the browser UI" VERBATIM)
add_custom_target(mdash_web ALL DEPENDS ${table})
mdash_add_library(mdash_webfiles SOURCES ${table} LINKS mdash_http)

if(MDASH_TESTS AND NOT MDASH_SANITIZE)
    add_test(NAME web_unit COMMAND ${node} node_modules/vitest/vitest.mjs run WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(web_unit PROPERTIES TIMEOUT 180 LABELS web)
endif()
