mdash_add_feature(
    STORE syncstore.cpp
    SERVICE accountlink.cpp accountsync.cpp accountupdate.cpp claimreader.cpp orgmapping.cpp
    ROUTES accountsfeature.cpp)
