mdash_add_feature(
    STORE confighistorystore.cpp integrationsettings.cpp integrationtypes.cpp labelmatcher.cpp matchertext.cpp notificationconfig.cpp notificationconfigstore.cpp notificationdocument.cpp policyjson.cpp policyroutes.cpp suppression.cpp timeinterval.cpp
    SERVICE originbranches.cpp alertmanagerconfigjson.cpp integrationdraft.cpp notificationcheck.cpp notificationsservice.cpp
    ROUTES alertmanagerconfigroutes.cpp notificationsroutes.cpp)
