mdash_add_feature(
    STORE appliedentries.cpp placesstore.cpp provisioningstore.cpp
    SERVICE provisionedkind.cpp missingfiles.cpp provisioningfiles.cpp unusedfiles.cpp provisioningservice.cpp provisioningturn.cpp
            dashboardplaces.cpp formerdashboards.cpp filesecrets.cpp foldermigration.cpp provisionedfolders.cpp filefacts.cpp
            filemistakes.cpp planrunner.cpp provisioninghash.cpp relatedfiles.cpp sourcefiles.cpp
    ROUTES provisioningfeature.cpp provisioningroutes.cpp)
