mdash_add_feature(
    STORE alertchange.cpp alertoriginstore.cpp clusterreceiverstore.cpp confighistorystore.cpp integrationsettings.cpp labelmatcher.cpp
        affectedrouting.cpp matchertext.cpp matchermigration.cpp notificationmigration.cpp privatesettings.cpp
        integrationcheck.cpp integrationview.cpp matcherpattern.cpp routingproblems.cpp
        notificationconfig.cpp notificationconfigstore.cpp notificationdocument.cpp policyjson.cpp policyroutes.cpp
        notificationcheck.cpp originbranches.cpp policytrees.cpp suppression.cpp timeinterval.cpp waits.cpp
    SERVICE alertmanagerconfigjson.cpp integrationdraft.cpp notificationsservice.cpp
        inhibitrules.cpp provenance.cpp renaming.cpp templatewarnings.cpp
    ROUTES alertmanagerconfigroutes.cpp notificationsroutes.cpp)
