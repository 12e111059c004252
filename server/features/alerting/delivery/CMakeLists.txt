mdash_add_feature(
    STORE flush.cpp groupflusher.cpp messagepayload.cpp outboxstore.cpp toldset.cpp toldstore.cpp
    SERVICE deliveryjournal.cpp deliverymetrics.cpp messagesender.cpp notifier.cpp
    ROUTES alertdeliveryfeature.cpp messageexplanation.cpp messageledgerroutes.cpp messageledger.cpp)
