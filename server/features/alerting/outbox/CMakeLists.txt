# What is to be told of a group, what each integration knows, and the rows of messages on their way.
mdash_add_feature(
    STORE flush.cpp outboxstore.cpp toldset.cpp toldstore.cpp)
