mdash_add_feature(STORE correlationsstore.cpp SERVICE correlationdraft.cpp correlationsservice.cpp
    ROUTES correlationsroutes.cpp correlationreferences.cpp)
