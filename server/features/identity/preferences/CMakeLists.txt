mdash_add_feature(STORE preferencesstore.cpp SERVICE preferencesservice.cpp preferredlanguages.cpp ROUTES preferencesroutes.cpp
        preferencereferences.cpp)
