# How things stand with each rule: written by evaluation, read by delivery and by the API.
mdash_add_feature(
    STORE alertinstance.cpp alertstatesstore.cpp alertvalues.cpp storabletext.cpp)
