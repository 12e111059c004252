mdash_add_feature(
    SERVICE jmespath.cpp jmespathfunctions.cpp jmespathlexer.cpp jmespathparser.cpp jmespathvalue.cpp jwt.cpp pemkey.cpp)
