find_package(Qt6 6.4 REQUIRED COMPONENTS Gui)
# The server writes views but never reads them, so the reader is not part of mdash_api.
mdash_add_library(mdash_viewreader SOURCES ../api/views/dashboardcontent.cpp LINKS mdash_api)
mdash_add_library(mdash_drawing
    SOURCES baraxes.cpp bars.cpp canvas.cpp diagrams.cpp legend.cpp marks.cpp panel.cpp pie.cpp plot.cpp seriesparts.cpp stacking.cpp
            dial.cpp stats.cpp
            table.cpp text.cpp theme.cpp ticks.cpp timegrids.cpp timeseries.cpp
    LINKS mdash_viewreader Qt6::Gui)
set(resources ${PROJECT_SOURCE_DIR}/resources/data)
qt_add_resources(mdash_drawing mdash_drawing_files PREFIX / BASE ${resources} FILES ${resources}/tokens.json ${resources}/world/outline.json)
