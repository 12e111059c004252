mdash_add_feature(
    STORE invitationsstore.cpp
    SERVICE invitationmails.cpp invitationsservice.cpp
    ROUTES invitationsroutes.cpp invitationreferences.cpp)
