mdash_add_feature(
    STORE grafanaimportstore.cpp
    SERVICE alertingimport.cpp contentdestination.cpp dashboardsimport.cpp foldersimport.cpp managedalerting.cpp accountsimport.cpp sourcegrants.cpp sourcesecrets.cpp
        datasourcesimport.cpp grafanaimport.cpp grafanaimportreport.cpp grafanaimportrun.cpp linksimport.cpp shadowstart.cpp teamsimport.cpp unifiedstorage.cpp
        accountchanges.cpp annotationsimport.cpp contentchanges.cpp importhistory.cpp libraryimport.cpp preferencesimport.cpp publiclinksimport.cpp
        notificationchanges.cpp rulechanges.cpp silencesimport.cpp silencesnapshot.cpp grafanaimportfeature.cpp)
