# Worker threads for requests, and continuations that run on them. Independent of HTTP.
find_package(ZLIB REQUIRED)
mdash_add_library(mdash_work SOURCES bodystream.cpp sharedtext.cpp continuation.cpp idleworker.cpp workers.cpp LINKS mdash_base Qt6::Core PRIVATE_LINKS ZLIB::ZLIB)
