mdash_add_feature(STORE preferencesstore.cpp SERVICE datesettings.cpp preferencesservice.cpp preferredlanguages.cpp
    ROUTES preferencesroutes.cpp preferencereferences.cpp)
