# Its pkg-config file would define _FILE_OFFSET_BITS, with which the shared precompiled header cannot be used.
find_library(HIREDIS hiredis REQUIRED)
mdash_add_library(mdash_cluster
    SOURCES clusterfindings.cpp clusterhistory.cpp clusterkey.cpp clusterrounds.cpp clusterthread.cpp clusterwatch.cpp eventbus.cpp eventlog.cpp healthservice.cpp previousrelease.cpp jobs.cpp keyedfindings.cpp leases.cpp messagerelay.cpp nodeidentity.cpp
            lostcommits.cpp mustmatch.cpp nodemembership.cpp nodesettings.cpp nodesstore.cpp nodeturnover.cpp outagehistory.cpp processlock.cpp redisbell.cpp repeatingthread.cpp schemaupgrade.cpp setaside.cpp wakeup.cpp
            lossprediction.cpp newstart.cpp workmonitor.cpp
    LINKS mdash_storage mdash_crypto mdash_work Qt6::Core
    PRIVATE_LINKS mdash_config ${HIREDIS})
