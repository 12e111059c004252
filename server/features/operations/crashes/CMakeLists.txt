mdash_add_feature(STORE crashesstore.cpp SERVICE crashexchange.cpp ROUTES crashesfeature.cpp crashesroutes.cpp)
