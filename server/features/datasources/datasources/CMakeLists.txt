mdash_add_feature(
    STORE datasourcesstore.cpp
    SERVICE builtinsources.cpp datasourcesservice.cpp datasourcetypes.cpp replicaurls.cpp settingwarnings.cpp
    ROUTES datasourcereader.cpp datasourcesroutes.cpp datasourcereferences.cpp)
