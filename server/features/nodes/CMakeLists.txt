mdash_add_feature(
    SERVICE nodeload.cpp nodesservice.cpp
    ROUTES nodeanswers.cpp nodereportsfeature.cpp nodereportsroutes.cpp noderounds.cpp nodesjson.cpp nodesroutes.cpp)
