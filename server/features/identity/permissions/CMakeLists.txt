mdash_add_feature(STORE permissionsstore.cpp SERVICE actions.cpp callerrights.cpp permissionsservice.cpp ROUTES roleauthorizer.cpp
        permissionreferences.cpp)
