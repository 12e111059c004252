# Past alert states, and why a notification was or was not sent.
mdash_add_feature(
    STORE alerthistorystore.cpp notificationpaststore.cpp pastoutages.cpp pendingpast.cpp
    ROUTES acknowledgeroutes.cpp alertexplainer.cpp alerthistoryroutes.cpp explainroutes.cpp notificationwaits.cpp waittimeline.cpp)
