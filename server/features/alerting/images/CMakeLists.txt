mdash_add_feature(ROUTES alertimagesfeature.cpp imageaccess.cpp imagelinks.cpp)
