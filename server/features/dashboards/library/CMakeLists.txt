mdash_add_feature(
    STORE librarystore.cpp
    SERVICE libraryreferences.cpp libraryservice.cpp librarymaintenance.cpp
    ROUTES libraryfeature.cpp libraryroutes.cpp librarydependants.cpp)
