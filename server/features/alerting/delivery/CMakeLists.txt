mdash_add_feature(
    STORE currentintegrations.cpp deliverytotals.cpp failednotifications.cpp groupflusher.cpp incidentkeys.cpp
    SERVICE deliveryjournal.cpp deliverymetrics.cpp notificationsender.cpp notifier.cpp
    ROUTES alertdeliveryfeature.cpp deliverystatusroutes.cpp notificationexplanation.cpp notificationhistory.cpp notificationhistoryroutes.cpp)
