mdash_add_feature(
    SERVICE nodeload.cpp nodesservice.cpp
    ROUTES nodeanswers.cpp nodereportsroutes.cpp noderounds.cpp nodesjson.cpp nodesroutes.cpp roundreplies.cpp)
