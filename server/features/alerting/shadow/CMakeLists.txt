mdash_add_feature(
    STORE alertshadowstore.cpp
    SERVICE alertshadowservice.cpp shadowcomparison.cpp
    ROUTES alertshadowroutes.cpp)
