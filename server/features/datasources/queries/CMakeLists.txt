# Queries: data source backends, expressions and the query service, as a library of its own; routes join the others.
find_package(PostgreSQL REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(libmariadb REQUIRED IMPORTED_TARGET libmariadb)
mdash_add_library(mdash_queries HOT
    SOURCES answeredqueries.cpp builtinbackend.cpp countedbackend.cpp datasourcehttp.cpp queryservice.cpp
        expressions/classicconditions.cpp expressions/expressionengine.cpp expressions/mathparser.cpp expressions/mathvalue.cpp
        expressions/comparison.cpp expressions/expressioncommand.cpp expressions/labeljoin.cpp expressions/expressionfield.cpp
        expressions/querymath.cpp expressions/reduction.cpp
        influx/fluxanswer.cpp influx/influxanswer.cpp influx/influxbackend.cpp influx/influxtarget.cpp
        influx/influxbuilder.cpp influx/fluxreadonly.cpp influx/fluxscanner.cpp influx/influxqlreadonly.cpp
        loki/lokianswer.cpp loki/lokibackend.cpp loki/lokitarget.cpp
        prometheus/promanswer.cpp prometheus/promformats.cpp prometheus/promframes.cpp prometheus/promtarget.cpp prometheus/promvariable.cpp
        prometheus/prometheusbackend.cpp
        testdata/csvframe.cpp testdata/series.cpp testdata/tables.cpp testdata/testdatabackend.cpp
        cellformats.cpp
        completeness.cpp responselimits.cpp framevalues.cpp modelreader.cpp querymodel.cpp resultmemory.cpp sparsetable.cpp
        elastic/elasticbackend.cpp elastic/elasticbuckets.cpp elastic/elasticdocuments.cpp elastic/elasticoptions.cpp
        elastic/elasticsearchbody.cpp elastic/elastictarget.cpp
        alertmanager/alertmanagerapi.cpp alertmanager/alertmanagerbackend.cpp
        graphite/graphiteresponse.cpp graphite/graphitebackend.cpp staticdata/staticdata.cpp
        sql/postgresconnection.cpp sql/socketwatchdog.cpp sql/sqlbackend.cpp sql/sqlconnection.cpp sql/sqlframes.cpp sql/sqlmacros.cpp
        sql/sqlpool.cpp sql/sqlrows.cpp sql/sqlsource.cpp sql/sqlstatements.cpp sql/mysqlconnection.cpp sql/mysqltimes.cpp
        queryzone.cpp replicamonitor.cpp runningqueries.cpp sourceloads.cpp tokenforwarding.cpp
    LINKS mdash_api mdash_frames mdash_model mdash_net mdash_panels
    PRIVATE_LINKS mdash_storage PostgreSQL::PostgreSQL PkgConfig::libmariadb)
mdash_add_feature(
    SERVICE queryjson.cpp protocolbackend.cpp alertpanels/alertpanels.cpp clickhouse/clickhouse.cpp clickhouse/clickhouseclient.cpp
        clickhouse/clickhousesql.cpp cloudwatch/cloudwatch.cpp cloudwatch/cloudwatchclient.cpp cloudwatch/cloudwatchlists.cpp
        cloudwatch/metrictarget.cpp infinity/chosenrequest.cpp infinity/csvrows.cpp infinity/infinity.cpp infinity/infinityframes.cpp
        infinity/jsonapi.cpp infinity/jsoncolumn.cpp infinity/plainpath.cpp traces/jaeger/jaeger.cpp traces/jaeger/jaegerframes.cpp
        traces/otlp.cpp traces/spanframes.cpp traces/tempo/servicegraph.cpp traces/tempo/tempo.cpp traces/tempo/tempoframes.cpp
        traces/tempo/traceprotobuf.cpp traces/tempo/traceqlbuilder.cpp victorialogs/logsqlframes.cpp victorialogs/logsqltarget.cpp
        victorialogs/victorialogs.cpp infinity/pagination.cpp replicatedbackend.cpp
    ROUTES postingqueries.cpp datasourceproxyroutes.cpp queriesfeature.cpp queriesroutes.cpp proxyrules.cpp
        elastic/elasticproxy.cpp influx/influxproxy.cpp)
