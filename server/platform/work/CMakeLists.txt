# Worker threads for requests, and continuations that run on them. Independent of HTTP.
mdash_add_library(mdash_work SOURCES bodystream.cpp continuation.cpp idleworker.cpp workers.cpp LINKS mdash_base Qt6::Core)
