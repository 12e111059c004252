# What an edit would do, now and over past days. Nothing here writes.
mdash_add_feature(
    SERVICE messagereplay.cpp pastanswers.cpp rehearsal.cpp
    ROUTES previewroutes.cpp rehearsalfeature.cpp)
