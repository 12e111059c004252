mdash_add_feature(ROUTES framedsocket.cpp rendererprocess.cpp renderqueue.cpp renderroutes.cpp)
