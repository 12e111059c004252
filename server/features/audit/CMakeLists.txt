mdash_add_feature(STORE auditstore.cpp writewindowstore.cpp
    ROUTES auditedobjects.cpp auditexport.cpp auditfeature.cpp auditroutes.cpp requestauditor.cpp statedifference.cpp writewindowroutes.cpp)
