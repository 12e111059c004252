# The descriptor of a data source type lies beside its backend, and becomes part of every program.
file(GLOB_RECURSE descriptors CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/server/features/datasources/sourcetypes.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${descriptors})
foreach(descriptor IN LISTS descriptors)
    file(READ ${descriptor} text)
    string(JSON count LENGTH "${text}" types) # fails for invalid JSON
    string(APPEND MDASH_SOURCE_TYPE_FILES "R\"json(${text})json\",\n")
endforeach()
configure_file(sourcetypes/sourcetypesjson.h.in generated/sourcetypesjson.h @ONLY)

foreach(path data/colourschemes paneloptions)
    cmake_path(GET path FILENAME name)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/${path}.json)
    file(READ ${PROJECT_SOURCE_DIR}/resources/${path}.json MDASH_JSON_${name})
endforeach()
configure_file(views/viewjson.h.in generated/viewjson.h @ONLY)

mdash_add_library(mdash_panels HOT
    SOURCES
        capabilities.cpp layout.cpp placedpanels.cpp sectionlayout.cpp showrule.cpp
        links/linkrule.cpp links/linkvariables.cpp links/sourcelinks.cpp views/viewexemplars.cpp
        schemav2/classicchanges.cpp schemav2/dialects.cpp schemav2/fromclassic.cpp schemav2/toclassic.cpp schemav2/v2controls.cpp
        schemav2/v2elements.cpp schemav2/v2objects.cpp upgrade/dashboardforms.cpp variables/grouping.cpp
        variables/builtins.cpp variables/interpolate.cpp variables/interpolateformats.cpp variables/reference.cpp
        variables/scope.cpp variables/variablechoice.cpp variables/variableoptions.cpp variables/variableresolver.cpp
        queries/datasourcelist.cpp queries/labelfilters.cpp queries/missingsources.cpp queries/querylexer.cpp queries/querytext.cpp
        queries/promqlfilters.cpp queries/promqltokens.cpp queries/sourcereferences.cpp variables/properties.cpp fields/sourcehistograms.cpp
        queries/promqlselectors.cpp queries/graphitetarget.cpp queries/logqlfilters.cpp queries/sqlscanner.cpp queries/sqlvariables.cpp
        upgrade/dashboardfile.cpp upgrade/fieldconfigtree.cpp upgrade/graphparts.cpp upgrade/jsontree.cpp upgrade/modelreader.cpp upgrade/upgrade.cpp
        upgrade/upgradedashboard.cpp upgrade/upgradeexport.cpp upgrade/upgradegraph.cpp upgrade/upgrademappings.cpp
        upgrade/upgradepanel.cpp upgrade/upgradeplugins.cpp upgrade/upgraderows.cpp upgrade/upgradeshapes.cpp
        upgrade/upgradestats.cpp upgrade/upgradetable.cpp upgrade/upgradeveryoldgraph.cpp
        fields/fieldoptions.cpp fields/fieldoptionsread.cpp fields/viewbuckets.cpp fields/viewcolours.cpp fields/viewgaps.cpp fields/viewjoin.cpp
        fields/viewlong.cpp fields/viewmacros.cpp fields/viewmappings.cpp fields/viewreduce.cpp fields/viewvalue.cpp
        views/view.cpp views/viewaxes.cpp views/viewbars.cpp views/viewheatmap.cpp views/viewhtml.cpp views/viewhtmltokens.cpp
        views/viewlegend.cpp views/viewlists.cpp views/viewlogs.cpp views/viewregions.cpp views/viewslices.cpp views/viewspans.cpp
        views/viewstats.cpp views/viewdata.cpp views/combinedframe.cpp views/viewtable.cpp views/viewtext.cpp views/viewtimeseries.cpp
        views/datarows.cpp views/graphlayout.cpp views/markstyle.cpp views/panelchoices.cpp views/viewcandles.cpp views/viewcanvas.cpp views/viewgeomap.cpp
        views/unsupportedoptions.cpp views/viewnodegraph.cpp views/viewtrend.cpp views/viewxy.cpp upgrade/upgradeworldmap.cpp
        views/barstyle.cpp views/redranges.cpp views/tablefooter.cpp sourcetypes/sourceorigins.cpp sourcetypes/sourcetype.cpp sourcetypes/sourcetypereader.cpp
        views/gaugearcs.cpp views/tablecolumn.cpp views/builtinoptions.cpp
        links/spanlinks.cpp queries/formvariables.cpp queries/logsqlvariables.cpp queries/metricmath.cpp queries/variablesite.cpp
        views/spantree.cpp views/viewtrace.cpp
    LINKS mdash_frames mdash_model
    PRIVATE_LINKS md4c md4c-html)
# A changed option then recompiles one small file.
set_source_files_properties(views/builtinoptions.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(mdash_panels PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)
