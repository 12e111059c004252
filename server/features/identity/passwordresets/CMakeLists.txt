mdash_add_feature(
    STORE passwordresetsstore.cpp
    SERVICE passwordresetsservice.cpp
    ROUTES addressconfirmation.cpp passwordresetsroutes.cpp)
