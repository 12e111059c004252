# resources/data/units.json and the places of resources/data/world become part of the program.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/data/units.json)
file(READ ${PROJECT_SOURCE_DIR}/resources/data/units.json MDASH_UNITS_JSON)
configure_file(unitsjson.h.in ${CMAKE_CURRENT_BINARY_DIR}/generated/frames/unitsjson.h @ONLY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/data/world/places.json)
file(READ ${PROJECT_SOURCE_DIR}/resources/data/world/places.json MDASH_PLACES_JSON)
configure_file(placesjson.h.in ${CMAKE_CURRENT_BINARY_DIR}/generated/frames/placesjson.h @ONLY)

mdash_add_library(mdash_frames HOT
    SOURCES
        choices.cpp durationtext.cpp fieldmatcher.cpp alertvalues.cpp fieldnames.cpp frame.cpp numbertext.cpp reducers.cpp textorder.cpp unittable.cpp valueformat.cpp
        transformations.cpp transformcalculate.cpp transformconfig.cpp transformcontext.cpp transformconvert.cpp transformextract.cpp transformfields.cpp transformjoin.cpp transformmerge.cpp
        transformchoices.cpp transformgroup.cpp transformhistogram.cpp transformlabels.cpp transformreduce.cpp transformreshape.cpp
        transformrows.cpp transformseries.cpp
        cellcounts.cpp comparisonframes.cpp places.cpp transformfit.cpp transformspatial.cpp
    LINKS mdash_base)
target_include_directories(mdash_frames PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)
