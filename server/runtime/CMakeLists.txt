# Runs a node: process, database, cluster, network and workers. Knows no feature by name but in features.h.
mdash_add_library(mdash_runtime
    SOURCES administration.cpp certificatewatch.cpp clusterfigures.cpp clustermember.cpp confignotices.cpp connectionmonitor.cpp
            copyruntime.cpp databasecredentials.cpp databasemetrics.cpp databaseprobe.cpp databaserights.cpp datafolder.cpp
            dbmigrationwatcher.cpp eventbuswarnings.cpp httpoptionsof.cpp knowndatabase.cpp log.cpp logfile.cpp migrateddatabase.cpp
            nodeaddress.cpp nodefeatures.cpp nodefigures.cpp nodeoptions.cpp nodeschema.cpp ownprogram.cpp periodicjobs.cpp
            publishedsettings.cpp restarthost.cpp secretkey.cpp serverruntime.cpp sharedsecretkey.cpp stopsignals.cpp watchdog.cpp
            rulemigration.cpp successionexchange.cpp switchmigration.cpp workergraph.cpp
    LINKS mdash_feature mdash_maintenance mdash_outage mdash_routes mdash_http)
set_target_properties(mdash_runtime PROPERTIES AUTOMOC ON)
# This library includes every feature part, so a hook without `override` fails here (see platform/feature/part.h).
target_compile_options(mdash_runtime PRIVATE -Wsuggest-override)
