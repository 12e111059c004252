mdash_add_feature(
    STORE librarystore.cpp
    SERVICE libraryreferences.cpp libraryservice.cpp libraryupkeep.cpp
    ROUTES libraryfeature.cpp libraryroutes.cpp)
