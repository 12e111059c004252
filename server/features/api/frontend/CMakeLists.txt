mdash_add_feature(ROUTES frontendfeature.cpp frontendsessionroutes.cpp frontendsettingsroutes.cpp pluginsroutes.cpp webfiles.cpp webpagesroutes.cpp)
if(NOT MDASH_WEB)
    mdash_add_library(mdash_webfiles SOURCES nowebfiles.cpp LINKS mdash_http)
endif()
