# Parsers from the large libraries are compiled separately, to avoid building the whole server.
set(parsers
    features/alerting/evaluation/alerttemplate.cpp features/alerting/evaluation/alertvalues.cpp
    features/alerting/routing/labelmatcher.cpp features/alerting/routing/matchertext.cpp
    features/alerting/routing/matcherpattern.cpp features/alerting/routing/routingproblems.cpp
    features/operations/live/linemetrics.cpp platform/yaml/references.cpp platform/yaml/yamlvalue.cpp
    features/datasources/queries/expressions/mathparser.cpp features/datasources/queries/testdata/csvframe.cpp
    features/datasources/queries/cellformats.cpp features/datasources/queries/modelreader.cpp features/datasources/queries/queryzone.cpp
    features/datasources/queries/influx/influxqlreadonly.cpp
    features/datasources/queries/influx/fluxreadonly.cpp features/datasources/queries/influx/fluxscanner.cpp
    features/datasources/queries/responselimits.cpp features/datasources/queries/querymodel.cpp features/datasources/queries/sql/sqlmacros.cpp
    features/datasources/queries/sql/sqlrows.cpp features/datasources/queries/sql/sqlstatements.cpp
    features/operations/selfmetrics/selfquery.cpp features/operations/selfmetrics/selfqueryfunctions.cpp
    platform/http/clientaddress.cpp platform/http/uri.cpp platform/net/mailmessage.cpp
    platform/storage/databaseurl.cpp platform/storage/hostaddress.cpp)
list(TRANSFORM parsers PREPEND ${PROJECT_SOURCE_DIR}/server/)
file(GLOB templates CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/server/features/alerting/templates/*.cpp)
file(GLOB jmespath CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/server/features/signin/claims/jmespath*.cpp)
add_executable(mdash-fuzz targets.cpp ${parsers} ${templates} ${jmespath})
set_target_properties(mdash-fuzz PROPERTIES UNITY_BUILD OFF)
target_precompile_headers(mdash-fuzz REUSE_FROM mdash_base)
target_link_libraries(mdash-fuzz PRIVATE mdash_api mdash_posix mdash_config mdash_panels curl yaml-cpp)
target_link_options(mdash-fuzz PRIVATE -fsanitize=fuzzer)
