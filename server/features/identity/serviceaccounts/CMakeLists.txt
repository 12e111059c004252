mdash_add_feature(
    STORE apitoken.cpp apitokensstore.cpp serviceaccountsstore.cpp
    SERVICE apitokensservice.cpp serviceaccountsservice.cpp
    ROUTES apikeysroutes.cpp serviceaccountsjson.cpp serviceaccountsroutes.cpp serviceaccounttokensroutes.cpp tokenreferences.cpp)
