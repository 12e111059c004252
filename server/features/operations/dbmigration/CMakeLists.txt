# Works on tables as described by the database catalogue, and depends on no other feature.
mdash_add_library(mdash_dbmigration
    SOURCES changelog.cpp dbmigration.cpp dbmigrationrequest.cpp dbmigrationstore.cpp dbmigrationtarget.cpp tablecatalogue.cpp tablecopy.cpp tablerows.cpp
    LINKS mdash_cluster mdash_crypto mdash_api)

mdash_add_feature(ROUTES dbmigrationfeature.cpp dbmigrationroutes.cpp usagestore.cpp)
