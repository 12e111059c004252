# Works on tables as the database describes them, and knows no other feature.
mdash_add_library(mdash_move
    SOURCES changelog.cpp databasemove.cpp moveorder.cpp movestore.cpp movetarget.cpp tablecatalogue.cpp tablecopy.cpp tablerows.cpp
    LINKS mdash_cluster mdash_crypto mdash_api)

mdash_add_feature(ROUTES movefeature.cpp moveroutes.cpp usagestore.cpp)
