# The flush decision, the notification log and the queue of outgoing notifications.
mdash_add_feature(
    STORE duegroups.cpp equalalerts.cpp flush.cpp outboxstore.cpp notifiedset.cpp notificationlogstore.cpp pausesstore.cpp
        missedalerts.cpp missedalertsstore.cpp outboxchanges.cpp)
