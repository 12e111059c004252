mdash_add_feature(
    STORE alertchange.cpp alertgrid.cpp alertruledefinition.cpp alertrulesstore.cpp
    SERVICE alertgroupsservice.cpp alertrulecheck.cpp alertrulefolders.cpp rulesettings.cpp alertrulejson.cpp alertrulesservice.cpp bulkedit.cpp provenance.cpp rulefolders.cpp
    ROUTES provisionedrulesroutes.cpp rulerroutes.cpp)
