mdash_add_feature(
    SERVICE nodeload.cpp nodesservice.cpp
    ROUTES nodereportbuilder.cpp nodereportsroutes.cpp clusterrpc.cpp nodesjson.cpp nodesroutes.cpp clusterrpcreplies.cpp)
