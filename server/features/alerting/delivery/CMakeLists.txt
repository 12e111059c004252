mdash_add_feature(
    STORE groupflusher.cpp incidentkeys.cpp
    SERVICE deliveryjournal.cpp deliverymetrics.cpp messagesender.cpp notifier.cpp
    ROUTES alertdeliveryfeature.cpp messageexplanation.cpp messageledger.cpp messageledgerroutes.cpp)
