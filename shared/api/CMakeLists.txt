# JSON codecs of the HTTP API that both ends use.
mdash_add_library(mdash_api HOT
    SOURCES codec/bodyreader.cpp codec/describedjson.cpp codec/typescript.cpp framejson.cpp plotnumbers.cpp views/panelviewjson.cpp
    LINKS mdash_frames mdash_model)

add_executable(mdash_write_types codec/writetypes.cpp)
target_link_libraries(mdash_write_types PRIVATE mdash_api)
target_compile_options(mdash_write_types PRIVATE -O0 -U_FORTIFY_SOURCE) # it runs once, for a few milliseconds

# The browser's types, from which its build makes the decoders.
if(MDASH_SERVER AND MDASH_WEB)
    set(types ${PROJECT_SOURCE_DIR}/server/web/generated/api.ts)
    add_custom_command(OUTPUT ${types} COMMAND mdash_write_types ${types} DEPENDS mdash_write_types
        COMMENT "Writing the types of the HTTP API for the browser UI" VERBATIM)
    add_custom_target(mdash_web_types ALL DEPENDS ${types})
endif()
