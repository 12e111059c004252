mdash_add_feature(
    STORE headerusersstore.cpp
    SERVICE authproxy.cpp
    ROUTES headersfeature.cpp jwtmethod.cpp)
