mdash_add_feature(
    STORE provisioningstore.cpp
    SERVICE provisionedkind.cpp missingfiles.cpp provisioningfiles.cpp unusedfiles.cpp provisioningservice.cpp provisioningturn.cpp
    ROUTES provisioningfeature.cpp provisioningroutes.cpp)
