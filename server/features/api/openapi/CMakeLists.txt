mdash_add_feature(ROUTES apidescription.cpp openapidocument.cpp openapifeature.cpp)
