# Threads for work, its continuations, and the boundary that contains its failures. Independent of HTTP.
find_package(ZLIB REQUIRED)
mdash_add_library(mdash_work HOT
    SOURCES bodystream.cpp computepool.cpp continuation.cpp crash.cpp crashhandler.cpp idleworker.cpp knowncrashes.cpp sharedtext.cpp
            stuckthreads.cpp work.cpp workers.cpp worklabel.cpp
    LINKS mdash_posix Qt6::Core
    PRIVATE_LINKS ZLIB::ZLIB)
