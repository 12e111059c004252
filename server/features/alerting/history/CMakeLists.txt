# What was the case at an instant, and why somebody was told of it or not.
mdash_add_feature(
    STORE alerthistorystore.cpp
    ROUTES acknowledgeroutes.cpp alertexplainer.cpp alerthistoryroutes.cpp explainroutes.cpp)
