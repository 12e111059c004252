mdash_add_feature(
    STORE evaluationschedule.cpp alertruledefinition.cpp alertrulesstore.cpp rulerows.cpp ruleversionsstore.cpp
    SERVICE alertgroupsservice.cpp alertrulecheck.cpp alertrulefolders.cpp alertrulejson.cpp alertrulesservice.cpp bulkedit.cpp
        metriccheck.cpp metricuse.cpp placeholderuse.cpp routingwarnings.cpp unknownmetricsstore.cpp
        folderpath.cpp prometheusrule.cpp rulefolders.cpp rulereceivers.cpp rulerestorer.cpp rulesettings.cpp selectedmetrics.cpp
    ROUTES provisionedrulesroutes.cpp rulerroutes.cpp)
