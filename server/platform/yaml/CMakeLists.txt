mdash_add_feature(SERVICE references.cpp yamltree.cpp yamlvalue.cpp)
