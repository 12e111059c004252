mdash_add_feature(
    SERVICE firststart.cpp resetpassword.cpp usersservice.cpp
    ROUTES adminusersroutes.cpp signedinuserroutes.cpp usersfeature.cpp usersjson.cpp usersroutes.cpp)
