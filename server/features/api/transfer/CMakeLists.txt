# Exports and imports folders, library panels and dashboards with their permissions.
mdash_add_feature(STORE granteenamesstore.cpp
    SERVICE contentexport.cpp contentimport.cpp grantmapping.cpp sourcemapping.cpp
    ROUTES transferfeature.cpp transferroutes.cpp)
