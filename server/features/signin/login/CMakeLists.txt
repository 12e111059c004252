mdash_add_feature(
    ROUTES loginfeature.cpp)
