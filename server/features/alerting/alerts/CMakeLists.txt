mdash_add_feature(
    STORE attemptsstore.cpp firingalertsstore.cpp silenceindex.cpp silencesstore.cpp
    SERVICE alertstatesservice.cpp ruleaccess.cpp silencesservice.cpp
    ROUTES alertmanagerroutes.cpp rulestatesfilter.cpp rulestatesjson.cpp rulestatesroutes.cpp silencesroutes.cpp)
