mdash_add_feature(
    STORE selfmetricsstore.cpp
    SERVICE figurecollector.cpp figures.cpp selfmetricsbackend.cpp selfmetricsservice.cpp selfquery.cpp selfqueryevaluator.cpp selfqueryfunctions.cpp
            windowfunctions.cpp
    ROUTES selfmetricsfeature.cpp)
