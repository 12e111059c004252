# The requests sent to each integration type, and the interpretation of its responses. Stored settings are read through the types.
file(GLOB types RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS types/*.cpp)
mdash_add_feature(
    STORE alertmanagerformat.cpp alertmanagerpost.cpp attachments.cpp forwardingstore.cpp httpconfig.cpp mailalert.cpp mqttprotocol.cpp
        notificationdata.cpp notificationpayload.cpp notificationtexts.cpp outgoingnotification.cpp receiptsstore.cpp refusedalerts.cpp
        serviceexchange.cpp servicetext.cpp telegramtext.cpp testnotificationsstore.cpp typesupport.cpp urltemplate.cpp
        websocketclient.cpp wecomapi.cpp ${types}
    SERVICE alertmail.cpp alertmailbody.cpp configerror.cpp forwardingmemory.cpp receivertimeouts.cpp serviceclient.cpp
    ROUTES alertforwarder.cpp clusterreceivertests.cpp forwardingroutes.cpp integrationsfeature.cpp receivertestroutes.cpp receivertests.cpp
        samplealert.cpp templatetestroutes.cpp)
