mdash_add_feature(ROUTES alertpicturesfeature.cpp picturelinks.cpp)
