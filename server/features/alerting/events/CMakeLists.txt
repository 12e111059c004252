# Changes of alert states for live clients.
mdash_add_feature(ROUTES alertnewsfeature.cpp)
