# Builds on all other features.
mdash_add_library(mdash_outage
    SOURCES copy/clusterfacts.cpp copy/copyfile.cpp copy/copywriter.cpp copy/localcopy.cpp copy/tableprobe.cpp
            copy/restorewatch.cpp copy/tablesync.cpp copy/wholecluster.cpp copy/workingcopy.cpp
            journal/databasealert.cpp journal/deliveryentry.cpp journal/journalimport.cpp journal/journallingauditor.cpp
            journal/journalrows.cpp journal/outageentries.cpp journal/outagejournal.cpp journal/silenceauthors.cpp
            peers/hostfindings.cpp peers/outagedecision.cpp peers/peercipher.cpp peers/peerclient.cpp peers/peers.cpp peers/statusboard.cpp
            mode/databasewatch.cpp mode/journalcursor.cpp mode/journalfeed.cpp mode/journalkeeper.cpp mode/outagecoordinator.cpp
            mode/outageincident.cpp mode/outagemode.cpp mode/readauthorisation.cpp
            mode/admission.cpp mode/copyrole.cpp mode/outageround.cpp mode/storeddeliveries.cpp
            mode/outagephase.cpp mode/ownstatus.cpp mode/phasefindings.cpp mode/roundinvariants.cpp
            mode/outagecodes.cpp codeclaims.cpp
            outagefeature.cpp outageroutes.cpp outageservice.cpp
    LINKS mdash_routes)
