mdash_add_feature(STORE starsstore.cpp ROUTES starsroutes.cpp)
