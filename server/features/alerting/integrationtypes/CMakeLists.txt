# What describes a type of integration. The descriptors themselves are in ../integrations/types, beside the requests that they build.
mdash_add_feature(STORE integrationtree.cpp integrationtypes.cpp)
