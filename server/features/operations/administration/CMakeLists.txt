mdash_add_feature(
    STORE statisticsstore.cpp
    ROUTES administrationroutes.cpp routelist.cpp statisticscache.cpp)
