mdash_add_feature(
    STORE takeoverstore.cpp
    SERVICE alertingtakeover.cpp contentplace.cpp dashboardstakeover.cpp folderstakeover.cpp managedalerting.cpp peopletakeover.cpp sourcegrants.cpp sourcesecrets.cpp
        sourcestakeover.cpp takeover.cpp takeoverreport.cpp takeoverrun.cpp teamstakeover.cpp unifiedstorage.cpp)
