mdash_add_feature(
    STORE administratorsstore.cpp authenticationstore.cpp loginthrottlestore.cpp sessionnoticesstore.cpp sessionsstore.cpp signincodesstore.cpp
    SERVICE checkedsessions.cpp loginthrottle.cpp createsignincode.cpp passwordchain.cpp passwordcheck.cpp sessionnotices.cpp sessionrules.cpp sessionsservice.cpp sessiontoken.cpp signinaddresses.cpp useragent.cpp verifiedpasswords.cpp
    ROUTES basiccredentials.cpp loginroutes.cpp sessionauthenticator.cpp sessioncookies.cpp sessionsfeature.cpp sessionsroutes.cpp
        sessionreferences.cpp)
