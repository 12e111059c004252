mdash_add_feature(
    STORE currentintegrations.cpp deliverytotals.cpp failednotifications.cpp flushwriter.cpp groupflusher.cpp incidentkeys.cpp
    SERVICE deliveryjournal.cpp deliverymetrics.cpp notificationsender.cpp notifier.cpp attemptrecorder.cpp sendslots.cpp trialdelivery.cpp
    ROUTES alertdeliveryfeature.cpp deliverystatusroutes.cpp notificationexplanation.cpp notificationhistory.cpp notificationhistoryroutes.cpp)

# Recovery from lost commits, and the warnings about them and about overdue work.
mdash_add_feature(
    STORE alertstaterepair.cpp journalrecord.cpp notificationrepair.cpp overduework.cpp
    SERVICE alertingmonitor.cpp reconciler.cpp rulerefusals.cpp
    ROUTES alertingmonitorfeature.cpp)
