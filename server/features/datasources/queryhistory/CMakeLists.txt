mdash_add_feature(STORE queryhistorystore.cpp ROUTES queryhistoryroutes.cpp)
