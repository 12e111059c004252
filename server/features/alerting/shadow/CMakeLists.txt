mdash_add_feature(
    STORE alerttrialstore.cpp
    SERVICE alerttrialservice.cpp trialcomparison.cpp
    ROUTES alerttrialroutes.cpp)
