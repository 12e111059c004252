mdash_add_feature(
    STORE receivedalertsstore.cpp
    SERVICE postedalerts.cpp receivedalertsservice.cpp receivedstep.cpp
    ROUTES receivedalertsfeature.cpp receivedalertsroutes.cpp)
