mdash_add_library(mdash_base HOT
    SOURCES badrequest.cpp computation.cpp csvreader.cpp csvrow.cpp csvtext.cpp duration.cpp error.cpp goregex.cpp json.cpp
            jsonsplice.cpp jsonsyntax.cpp
            memorybudget.cpp prometheusduration.cpp queryinterval.cpp regex.cpp regexbudget.cpp textfile.cpp timeformat.cpp
            gotime.cpp gotimelayout.cpp
            timerange.cpp timestamp.cpp timezone.cpp urlcredentials.cpp urlorigin.cpp usertext.cpp usertextjson.cpp
    LINKS Qt6::Core simdjson::simdjson tl::expected
    PRIVATE_LINKS Boost::headers pcre2-8 re2)
mdash_precompile(mdash_base
    <QByteArray> <QDateTime> <QFuture> <QHash> <QLoggingCategory> <QMap> <QPromise> <QSet> <QString> <QStringList> <QTimeZone>
    <QUrl> <QVariant> <algorithm> <chrono> <condition_variable> <deque> <functional> <map> <memory> <mutex> <optional> <ranges> <set> <span>
    <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector> <tl/expected.hpp> <simdjson.h>)

if(MDASH_SERVER) # apart from mdash_base, so that the console needs no POSIX header
    mdash_add_library(mdash_posix SOURCES failpoint.cpp network.cpp LINKS mdash_base)
    # A program that links it measures the memory of its computations. The thread sanitizer's operator new cannot be replaced.
    add_library(mdash_allocation INTERFACE)
    if(NOT MDASH_SANITIZE MATCHES "thread")
        mdash_add_library(mdash_operator_new HOT SOURCES allocation.cpp LINKS mdash_base)
        target_link_libraries(mdash_allocation INTERFACE $<LINK_LIBRARY:WHOLE_ARCHIVE,mdash_operator_new>)
    endif()
endif()
