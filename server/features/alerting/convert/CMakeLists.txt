mdash_add_feature(SERVICE convertedgroup.cpp convertservice.cpp ROUTES convertroutes.cpp)
