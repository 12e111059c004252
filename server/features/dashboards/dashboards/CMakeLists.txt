mdash_add_feature(
    SERVICE dashboardalerts.cpp dashboardbodies.cpp dashboarddifference.cpp dashboarderrors.cpp dashboardimport.cpp dashboardsave.cpp dashboardsservice.cpp seendashboards.cpp
    converteddashboard.cpp dashboardsaveforms.cpp dashboardtext.cpp
    ROUTES dashboardjson.cpp dashboardsfeature.cpp dashboardsroutes.cpp)
