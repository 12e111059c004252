mdash_add_feature(ROUTES grafanacomfeature.cpp)
