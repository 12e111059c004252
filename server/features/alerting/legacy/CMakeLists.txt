mdash_add_feature(
    STORE alertchannelsstore.cpp panelalertsstore.cpp
    SERVICE alertchannelsservice.cpp channelrouting.cpp legacyalertsservice.cpp notifierfiles.cpp panelalert.cpp panelalertrules.cpp
    ROUTES alertchannelsroutes.cpp legacyalertingfeature.cpp legacyalertsroutes.cpp panelalerttest.cpp)
