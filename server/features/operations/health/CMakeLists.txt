mdash_add_feature(ROUTES fieldmetrics.cpp healthfeature.cpp healthroutes.cpp metricsroutes.cpp openmetrics.cpp processmetrics.cpp)
