mdash_add_feature(SERVICE searchservice.cpp ROUTES searchroutes.cpp)
