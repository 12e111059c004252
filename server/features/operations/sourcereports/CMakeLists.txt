mdash_add_feature(STORE sourceusagestore.cpp SERVICE sourceusage.cpp ROUTES sourcereportsfeature.cpp sourcereportsroutes.cpp)
