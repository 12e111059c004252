mdash_add_feature(STORE accounthistorystore.cpp affectedstore.cpp auditnamesstore.cpp auditstore.cpp
        receiversettings.cpp statecredentials.cpp writewindowstore.cpp
    SERVICE statediff.cpp
    ROUTES auditexport.cpp auditfeature.cpp auditnaming.cpp auditroutes.cpp auditwording.cpp requestauditor.cpp
        writewindowroutes.cpp auditreferences.cpp)
