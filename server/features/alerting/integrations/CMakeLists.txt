# The requests sent to each integration type, and the interpretation of its responses.
mdash_add_feature(
    STORE alertmanagerformat.cpp
        forwardingstore.cpp notificationdata.cpp notificationpayload.cpp notificationtexts.cpp receiptsstore.cpp servicetext.cpp
        telegramtext.cpp testnotificationsstore.cpp
    SERVICE alertmail.cpp alertmanagerpost.cpp discord.cpp googlechat.cpp opsgenie.cpp outgoingnotification.cpp pagerduty.cpp pushover.cpp
        serviceexchange.cpp slack.cpp teams.cpp telegram.cpp victorops.cpp webhook.cpp
        alertmailbody.cpp httpconfig.cpp mailalert.cpp receivertimeouts.cpp serviceclient.cpp urltemplate.cpp
        forwardingmemory.cpp
    ROUTES alertforwarder.cpp clusterreceivertests.cpp forwardingroutes.cpp integrationsfeature.cpp receivertestroutes.cpp receivertests.cpp samplealert.cpp
        templatetestroutes.cpp)
