mdash_add_feature(STORE compatibilitystore.cpp)
