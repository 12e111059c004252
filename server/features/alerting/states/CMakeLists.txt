# The state of each rule. Written by evaluation, and read by delivery and the API.
mdash_add_feature(
    STORE alertinstance.cpp alertstatesstore.cpp evaluationprogress.cpp evaluationreport.cpp
        fingerprint.cpp outagerecovery.cpp storabletext.cpp)
