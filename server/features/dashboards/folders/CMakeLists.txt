mdash_add_feature(SERVICE folderrules.cpp foldersservice.cpp ROUTES foldersroutes.cpp)
