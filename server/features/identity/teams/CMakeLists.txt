mdash_add_feature(
    STORE teamgroupsstore.cpp teamsstore.cpp teamsyncstore.cpp
    SERVICE teamsservice.cpp
    ROUTES teamgroupsroutes.cpp teammembersroutes.cpp teamsjson.cpp teamsroutes.cpp teamreferences.cpp)
