# Routes that show and change the permissions on folders, dashboards, teams and service accounts.
mdash_add_feature(STORE grantlistsstore.cpp
                  SERVICE audiencebuilder.cpp audienceservice.cpp contenttargets.cpp offboardingservice.cpp
                  ROUTES accesscontroljson.cpp accesscontrolroutes.cpp dependantsroutes.cpp effectiveaccessroutes.cpp
                         objectpermissionsroutes.cpp offboardingroutes.cpp)
