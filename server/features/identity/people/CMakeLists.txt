# Stores for users, organisations and memberships, and the user details that many responses share.
mdash_add_feature(
    STORE externalaccount.cpp identifiersstore.cpp identitiesstore.cpp lastseen.cpp loginnamesstore.cpp membersstore.cpp nameindex.cpp
        namesstore.cpp openlinksstore.cpp organisationsstore.cpp usersstore.cpp
    SERVICE authproxyheaders.cpp ROUTES peoplereferences.cpp)
