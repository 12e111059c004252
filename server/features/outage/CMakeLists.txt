# Builds on all other features.
mdash_add_library(mdash_outage
    SOURCES copy/clusterfacts.cpp copy/copyfile.cpp copy/copywriter.cpp copy/diskprobe.cpp copy/localcopy.cpp
            copy/tablesync.cpp copy/workingcopy.cpp
            journal/databasealert.cpp journal/deliveryentry.cpp journal/journalimport.cpp
            journal/journallingauditor.cpp journal/journalrows.cpp journal/outagejournal.cpp journal/silenceimport.cpp
            peers/outagedecision.cpp peers/peercipher.cpp peers/peerclient.cpp peers/peers.cpp peers/statusboard.cpp
            mode/databasewatch.cpp mode/journalcursor.cpp mode/journalkeeper.cpp mode/outagecoordinator.cpp mode/outagemode.cpp
            outagefeature.cpp outageroutes.cpp
    LINKS mdash_routes)
