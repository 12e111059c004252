mdash_add_feature(
    STORE invitationsstore.cpp
    SERVICE invitationmails.cpp invitationsservice.cpp onboardingservice.cpp
    ROUTES invitationsroutes.cpp invitationreferences.cpp onboardingroutes.cpp)
