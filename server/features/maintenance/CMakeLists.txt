find_package(OpenSSL 3 REQUIRED)
mdash_add_library(mdash_maintenance
    SOURCES tasks/backupdownload.cpp tasks/tasksstore.cpp
            restart/restartcheck.cpp restart/restartplan.cpp restart/restartroutes.cpp restart/restartsteps.cpp restart/rollingrestart.cpp
            checks/balancerverdicts.cpp checks/certificatefacts.cpp checks/databaseverdicts.cpp checks/networkprobe.cpp checks/nodeverdicts.cpp
            checks/patroniprobe.cpp checks/replicationstore.cpp checks/survivalmonitor.cpp checks/survivalreport.cpp checks/survivalstore.cpp
            chain/chainfacts.cpp chain/chainloss.cpp chain/chainreport.cpp chain/timelinestore.cpp
            problems/clusteralerts.cpp problems/problemfacts.cpp problems/problemlist.cpp problems/problemroutes.cpp
            hastatus/hastatusstore.cpp maintenancefeature.cpp maintenanceroutes.cpp
    LINKS mdash_outage
    PRIVATE_LINKS OpenSSL::Crypto)
