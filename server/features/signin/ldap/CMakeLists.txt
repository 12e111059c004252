mdash_add_feature(
    STORE ldapstore.cpp
    SERVICE ldapaccounts.cpp ldapclient.cpp ldapconnection.cpp ldapdirectory.cpp ldapentry.cpp ldapgroups.cpp ldapsignin.cpp ldapsocket.cpp
        ldapaccountstate.cpp ldapidentifiers.cpp ldapsyncjob.cpp ldapuser.cpp ldapusersearch.cpp
    ROUTES ldapfeature.cpp ldaproutes.cpp)
