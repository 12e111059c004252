mdash_add_feature(
    STORE signinsettingsstore.cpp
    SERVICE cronschedule.cpp ldapconfig.cpp ldapconfigjson.cpp ldaptls.cpp
        jwtkeys.cpp methodchecks.cpp methodsettings.cpp signinconfiguration.cpp signinsettingsfeature.cpp signinwarnings.cpp)
