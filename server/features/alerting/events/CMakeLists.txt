# Alert state events for live clients.
mdash_add_feature(ROUTES alerteventsfeature.cpp)
