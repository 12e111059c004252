mdash_add_feature(
    STORE alertchange.cpp alertgrid.cpp alertruledefinition.cpp alertrulesstore.cpp rulerows.cpp ruletalliesstore.cpp ruleversionsstore.cpp
    SERVICE alertgroupsservice.cpp alertrulecheck.cpp alertrulefolders.cpp alertrulejson.cpp alertrulesservice.cpp bulkedit.cpp
        provenance.cpp rulecatalogue.cpp rulefolders.cpp rulelistservice.cpp rulereceivers.cpp rulesettings.cpp ruleversionsservice.cpp
    ROUTES provisionedrulesroutes.cpp ruleeditorfeature.cpp ruleeditorroutes.cpp rulerroutes.cpp)
