# Runs a node: process, database, cluster, network and workers. Knows no feature by name but in features.h.
mdash_add_library(mdash_runtime
    SOURCES administration.cpp certificatewatch.cpp clusterfigures.cpp clustermember.cpp datafolder.cpp databasemetrics.cpp databaseprobe.cpp
            databaserights.cpp httpoptionsof.cpp log.cpp logfile.cpp nodefeatures.cpp nodefigures.cpp nodeoptions.cpp nodeschema.cpp periodicjobs.cpp publishedsettings.cpp
            importalerts.cpp secretkey.cpp serverruntime.cpp stopsignals.cpp workergraph.cpp
            checkconfig.cpp commandnode.cpp confignotices.cpp importdatabase.cpp migrateddatabase.cpp dbmigrationwatcher.cpp
            backupcommands.cpp clusterfiles.cpp clustersetup.cpp commandlock.cpp databasecredentials.cpp restarthost.cpp watchdog.cpp
            connectionmonitor.cpp knowndatabase.cpp sharedsecretkey.cpp copyruntime.cpp ownprogram.cpp eventbuswarnings.cpp nodeaddress.cpp
    LINKS mdash_feature mdash_maintenance mdash_outage mdash_routes mdash_http)
set(resources ${PROJECT_SOURCE_DIR}/resources)
qt_add_resources(mdash_runtime mdash_setup_files PREFIX /setup BASE ${resources}
    FILES ${resources}/balancers/haproxy.cfg ${resources}/databases/mariadb.sql ${resources}/databases/postgresql.sql)
set_target_properties(mdash_runtime PROPERTIES AUTOMOC ON)
# This library includes every feature part, so a hook without `override` fails here (see platform/feature/part.h).
target_compile_options(mdash_runtime PRIVATE -Wsuggest-override)
