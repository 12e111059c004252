mdash_add_feature(SERVICE trashlistservice.cpp trashservice.cpp ROUTES trashfeature.cpp trashroutes.cpp)
