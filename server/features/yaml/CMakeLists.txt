mdash_add_feature(SERVICE references.cpp yamlvalue.cpp)
