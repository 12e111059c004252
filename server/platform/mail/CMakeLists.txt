mdash_add_feature(SERVICE letter.cpp)
