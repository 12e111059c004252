mdash_add_feature(
    SERVICE ssosettingschange.cpp ssosettingsjson.cpp
    ROUTES signinadminfeature.cpp ssosettingsroutes.cpp)
