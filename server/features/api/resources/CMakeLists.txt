mdash_add_feature(STORE resource.cpp resourcesstore.cpp
    ROUTES alertingresourcesroutes.cpp notificationresources.cpp ruleresources.cpp
        discoveryroutes.cpp jsonpatch.cpp resourcebody.cpp resourcejson.cpp resourcekinds.cpp resourcereader.cpp resourceselector.cpp
        resourcesfeature.cpp resourcesroutes.cpp resourcewatch.cpp resourcewatches.cpp resourcewriter.cpp subresourcesroutes.cpp)
