find_package(OpenSSL 3 REQUIRED)
mdash_add_library(mdash_maintenance
    SOURCES tasks/backupdownload.cpp tasks/restartcheck.cpp tasks/restartplan.cpp tasks/restartroutes.cpp tasks/restartsteps.cpp
            tasks/rollingrestart.cpp tasks/tasksstore.cpp
            checks/balancerverdicts.cpp checks/certificatefacts.cpp checks/databaseverdicts.cpp checks/networkprobe.cpp checks/nodeverdicts.cpp
            checks/replicationstore.cpp checks/survivalmonitor.cpp checks/survivalreport.cpp checks/survivalstore.cpp
            maintenancefeature.cpp maintenanceroutes.cpp
    LINKS mdash_outage
    PRIVATE_LINKS OpenSSL::Crypto)
