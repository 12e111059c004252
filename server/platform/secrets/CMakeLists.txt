mdash_add_feature(STORE datakeysstore.cpp SERVICE changesecretkey.cpp)
