mdash_add_feature(
    STORE attemptsstore.cpp grantsstore.cpp
    SERVICE accessrefresher.cpp openid.cpp providerclient.cpp refreshwarnings.cpp tokenendpoint.cpp tokenrefresher.cpp
        userpresets.cpp userreader.cpp
    ROUTES oauthfeature.cpp oauthroutes.cpp signincookies.cpp)
