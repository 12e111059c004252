mdash_add_feature(STORE sourceusagestore.cpp SERVICE healthrounds.cpp sourceusage.cpp ROUTES sourcereportsfeature.cpp sourcereportsroutes.cpp)
