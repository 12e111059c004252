mdash_add_feature(ROUTES alertpicturesfeature.cpp pictureaccess.cpp picturelinks.cpp)
