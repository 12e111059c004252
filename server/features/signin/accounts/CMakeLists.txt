mdash_add_feature(
    STORE syncstore.cpp
    SERVICE accountsync.cpp accountupdate.cpp claimreader.cpp orgmapping.cpp
    ROUTES accountsfeature.cpp)
