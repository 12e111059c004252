# Sends dashboards as PDF on a schedule.
mdash_add_feature(STORE reportrunsstore.cpp reportsstore.cpp
    SERVICE failedpanels.cpp reportcalendar.cpp reportdefinition.cpp reportoffboardingservice.cpp reportschedulerservice.cpp reportsservice.cpp
    ROUTES reportmail.cpp reportsender.cpp reportsfeature.cpp reportsroutes.cpp reportreferences.cpp)
