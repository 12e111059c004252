# The migrations become the resource :/migrations; a new file is picked up by itself.
file(GLOB migrations CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/migrations/*.sql)
set(resource "<RCC>\n<qresource prefix=\"/migrations\">\n")
foreach(file IN LISTS migrations)
    cmake_path(GET file FILENAME name)
    string(APPEND resource "<file alias=\"${name}\">${file}</file>\n")
endforeach()
file(CONFIGURE OUTPUT migrations.qrc CONTENT "${resource}</qresource>\n</RCC>\n")
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/migrations.qrc PROPERTIES AUTORCC_OPTIONS "--no-compress")

find_package(PostgreSQL REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(libmariadb REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3)
# Stands alone, so that a program can be linked with another release number (tests/support/nextrelease).
set_source_files_properties(schemarelease.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
mdash_add_library(mdash_storage HOT
    SOURCES backoff.cpp connection.cpp connectionsockets.cpp database.cpp databasegate.cpp databaseprivate.cpp databaseurl.cpp dialect.cpp
            drivers/cleartextpassword.cpp drivers/driver.cpp drivers/mysqldriver.cpp drivers/mysqlstatement.cpp drivers/mysqltls.cpp
            drivers/postgresdriver.cpp drivers/postgresstatement.cpp drivers/qtstatement.cpp
            drivers/serverhandle.cpp drivers/sqlitedriver.cpp drivers/sqlitehandle.cpp drivers/sqlitestatement.cpp drivers/statements.cpp
            backfill.cpp certificateexpiry.cpp connectionusage.cpp eventstore.cpp hostaddress.cpp migrationfiles.cpp migrationlock.cpp migrationplan.cpp migrator.cpp pooler.cpp
            pipeline.cpp schemarelease.cpp schemastore.cpp sharedreads.cpp sqlfailure.cpp sqlitecopy.cpp statementlog.cpp transaction.cpp
            hostsurvey.cpp interruptibleread.cpp pruning.cpp serverchoice.cpp serverfacts.cpp succession.cpp successionentry.cpp
            writerqueue.cpp writemonitor.cpp foreigndatabase.cpp columns.cpp idletimeout.cpp affectedobjects.cpp tabledeclaration.cpp
            ${CMAKE_CURRENT_BINARY_DIR}/migrations.qrc
    LINKS mdash_base Qt6::Core Qt6::Sql
    PRIVATE_LINKS mdash_crypto PkgConfig::sqlite3 PostgreSQL::PostgreSQL PkgConfig::libmariadb OpenSSL::SSL ${CMAKE_DL_LIBS})
target_link_options(mdash_storage INTERFACE LINKER:--export-dynamic-symbol=mysql_real_connect) # see drivers/mysqltls.cpp
target_link_options(mdash_storage INTERFACE LINKER:--export-dynamic-symbol=SSL_CTX_set_default_verify_paths) # likewise
target_link_options(mdash_storage INTERFACE LINKER:--export-dynamic-symbol=PQconnectdb) # see drivers/postgresdriver.cpp
set_target_properties(mdash_storage PROPERTIES AUTORCC ON)
