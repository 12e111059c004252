mdash_add_feature(STORE auditnamesstore.cpp auditstore.cpp writewindowstore.cpp
    SERVICE statediff.cpp
    ROUTES auditexport.cpp auditfeature.cpp auditnaming.cpp auditroutes.cpp requestauditor.cpp
        writewindowroutes.cpp)
