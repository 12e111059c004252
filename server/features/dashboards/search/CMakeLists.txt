mdash_add_feature(SERVICE panelsearch.cpp paneltitles.cpp searchservice.cpp ROUTES searchroutes.cpp)
