mdash_add_feature(
    STORE attemptsstore.cpp grantsstore.cpp
    SERVICE openid.cpp providerclient.cpp tokenendpoint.cpp tokenrefresher.cpp userpresets.cpp userreader.cpp
    ROUTES oauthfeature.cpp oauthroutes.cpp signincookies.cpp)
