mdash_add_feature(STORE teamsstore.cpp SERVICE teamsservice.cpp ROUTES teammembersroutes.cpp teamsjson.cpp teamsroutes.cpp)
