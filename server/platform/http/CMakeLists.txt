# HTTP server: Beast and Asio stay inside this library; features see request.h, response.h, router.h and their kin.
find_package(CURL 7.88 REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(prometheus-cpp REQUIRED COMPONENTS core)
find_package(ZLIB REQUIRED)

set(sources clientaddress.cpp compression.cpp directroutes.cpp dispatcher.cpp download.cpp effect.cpp httpmetrics.cpp httpserver.cpp
    largebody.cpp originpolicy.cpp proxymismatch.cpp request.cpp resourcestatus.cpp response.cpp router.cpp servercontext.cpp
    startingpage.cpp uri.cpp websocket.cpp writelimiter.cpp connections/headerscanner.cpp connections/httpsession.cpp
    connections/httpsessionserve.cpp connections/httpsessionupgrade.cpp connections/iothread.cpp connections/listener.cpp
    connections/plaintransport.cpp connections/requestparser.cpp connections/responsehead.cpp connections/responsesender.cpp
    connections/tlscontext.cpp connections/tlstransport.cpp connections/unixsocket.cpp connections/upgradedstream.cpp
    connections/websocketconnection.cpp)
mdash_add_library(mdash_http HOT
    SOURCES ${sources}
    LINKS mdash_posix mdash_model mdash_work Qt6::Core prometheus-cpp::core
    PRIVATE_LINKS mdash_languages Boost::headers CURL::libcurl OpenSSL::SSL ZLIB::ZLIB)
# Optimised builds see null pointers in Asio's own inline code that cannot be there.
get_target_property(files mdash_http SOURCES)
set_source_files_properties(${files} PROPERTIES COMPILE_OPTIONS -Wno-null-dereference) # after the options that all share
