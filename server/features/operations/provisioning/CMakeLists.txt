mdash_add_feature(
    STORE placesstore.cpp provisioningstore.cpp
    SERVICE provisionedkind.cpp missingfiles.cpp provisioningfiles.cpp unusedfiles.cpp provisioningservice.cpp provisioningturn.cpp
            dashboardplaces.cpp formerdashboards.cpp filesecrets.cpp foldermigration.cpp provisionedfolders.cpp
    ROUTES provisioningfeature.cpp provisioningroutes.cpp)
