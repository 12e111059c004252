# Rows of users, organisations and memberships, and what is said of a person in many answers.
mdash_add_feature(STORE lastseen.cpp loginnamesstore.cpp membersstore.cpp nameindex.cpp namesstore.cpp organisationsstore.cpp usersstore.cpp)
