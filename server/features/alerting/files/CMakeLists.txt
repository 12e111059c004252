mdash_add_feature(
    SERVICE alertingyaml.cpp resourcespecs.cpp alertrulefiles.cpp filecheck.cpp hcltext.cpp notificationfiles.cpp yamltext.cpp
            clusterreceiverfiles.cpp filenotifications.cpp integrationidentity.cpp notificationsupdate.cpp
    ROUTES exportroutes.cpp)
