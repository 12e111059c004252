# Parsers of the large libraries are compiled by themselves, so that the whole server need not be.
set(parsers
    features/alerting/evaluation/alerttemplate.cpp features/alerting/evaluation/alertvalues.cpp
    features/alerting/routing/labelmatcher.cpp features/alerting/routing/matchertext.cpp
    features/alerting/routing/matcherpattern.cpp features/alerting/routing/routingproblems.cpp
    features/live/linemetrics.cpp features/yaml/references.cpp features/yaml/yamlvalue.cpp
    features/queries/csvrow.cpp features/queries/expressions/mathparser.cpp features/queries/testdata/csvframe.cpp
    features/queries/testdata/csvtable.cpp
    features/queries/answerlimits.cpp features/queries/querymodel.cpp features/queries/sql/sqlmacros.cpp
    features/queries/sql/sqlrows.cpp features/queries/sql/sqlstatements.cpp
    features/selfmetrics/selfquery.cpp features/selfmetrics/selfqueryfunctions.cpp
    platform/http/clientaddress.cpp platform/http/uri.cpp platform/net/mailmessage.cpp
    platform/storage/databaseurl.cpp platform/storage/hostaddress.cpp)
list(TRANSFORM parsers PREPEND ${PROJECT_SOURCE_DIR}/server/)
file(GLOB templates CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/server/features/alerting/templates/*.cpp)
add_executable(mdash-fuzz targets.cpp ${parsers} ${templates})
set_target_properties(mdash-fuzz PROPERTIES UNITY_BUILD OFF)
target_precompile_headers(mdash-fuzz REUSE_FROM mdash_base)
target_link_libraries(mdash-fuzz PRIVATE mdash_api mdash_config mdash_panels yaml-cpp)
target_link_options(mdash-fuzz PRIVATE -fsanitize=fuzzer)
