# The registry in which features declare what their objects refer to and whom they give access.
mdash_add_feature(STORE referencesstore.cpp SERVICE ownedkind.cpp references.cpp)
