mdash_add_feature(SERVICE references.cpp yamlmistakes.cpp yamltree.cpp yamlvalue.cpp)
