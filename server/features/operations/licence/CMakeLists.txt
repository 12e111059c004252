# Code shared by the licence issuer and the server.
set(MDASH_LICENCE_KEYS "" CACHE STRING "Public keys whose licences the server accepts, as metrics-dashboard-licence prints them")
configure_file(trustedkeys.cpp.in trustedkeys.cpp @ONLY)
mdash_add_library(mdash_licence SOURCES licence.cpp licencerequest.cpp licencetoken.cpp ${CMAKE_CURRENT_BINARY_DIR}/trustedkeys.cpp
    LINKS mdash_crypto)

mdash_add_feature(STORE licencestore.cpp licenceusagestore.cpp
    SERVICE licenceservice.cpp licencenodestatus.cpp licencewarnings.cpp
    ROUTES licenceroutes.cpp licencefeature.cpp licencereferences.cpp)
