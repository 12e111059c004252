mdash_add_feature(STORE playlistsstore.cpp SERVICE playlistsservice.cpp ROUTES playlistsroutes.cpp playlistreferences.cpp)
