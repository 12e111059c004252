# The command line, and the commands that do something other than serve, such as `backup` and `check-config`.
find_package(OpenSSL 3 REQUIRED)
mdash_add_library(mdash_commands
    SOURCES acceptserver.cpp backupcommands.cpp certificateauthority.cpp checkconfig.cpp clusterfiles.cpp clustersetup.cpp commandline.cpp
            commandlock.cpp commandnode.cpp importalerts.cpp importdatabase.cpp migrations.cpp patronifiles.cpp planclient.cpp
            plancopy.cpp planprovisioning.cpp planstate.cpp
    LINKS mdash_runtime
    PRIVATE_LINKS OpenSSL::Crypto)
set(resources ${PROJECT_SOURCE_DIR}/resources)
qt_add_resources(mdash_commands mdash_setup_files PREFIX /setup BASE ${resources}
    FILES ${resources}/balancers/haproxy.cfg ${resources}/databases/mariadb.sql ${resources}/databases/postgresql.sql
          ${resources}/databases/patroni/config.yml ${resources}/databases/patroni/etcd ${resources}/databases/patroni/install.sh)
