mdash_add_feature(
    STORE rulecountsstore.cpp
    SERVICE rulecatalogue.cpp rulelistservice.cpp ruleversionsservice.cpp
    ROUTES ruleeditorfeature.cpp ruleeditorroutes.cpp)
