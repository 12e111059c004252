mdash_add_feature(STORE publicdashboardsstore.cpp SERVICE publicdashboardsservice.cpp ROUTES publicdashboardsroutes.cpp visitorsroutes.cpp
        publiclinkreferences.cpp)
