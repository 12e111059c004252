mdash_add_feature(STORE shorturlsstore.cpp ROUTES shorturlsroutes.cpp)
