mdash_add_feature(STORE quotasstore.cpp SERVICE quotasservice.cpp ROUTES quotasfeature.cpp quotasroutes.cpp)
