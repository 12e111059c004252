# The threads that work for requests, and how others go on on them. Knows no HTTP.
mdash_add_library(mdash_work SOURCES bodystream.cpp continuation.cpp idleworker.cpp workers.cpp LINKS mdash_base Qt6::Core)
