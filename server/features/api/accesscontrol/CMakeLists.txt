# Who may do what to a folder, dashboard, team or service account: the routes that show and change it.
mdash_add_feature(STORE dependantsstore.cpp
                  ROUTES accesscontroljson.cpp accesscontrolroutes.cpp dependantsroutes.cpp effectiveaccessroutes.cpp objectpermissionsroutes.cpp)
