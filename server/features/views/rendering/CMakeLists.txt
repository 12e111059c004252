mdash_add_feature(ROUTES framedsocket.cpp panelreference.cpp rendererprocess.cpp renderqueue.cpp renderroutes.cpp)
