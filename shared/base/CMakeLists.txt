mdash_add_library(mdash_base HOT
    SOURCES badrequest.cpp csvrow.cpp csvtext.cpp duration.cpp error.cpp goregex.cpp json.cpp jsonsplice.cpp jsonsyntax.cpp
            memorybudget.cpp prometheusduration.cpp queryinterval.cpp regex.cpp regexbudget.cpp textfile.cpp timeformat.cpp
            gotime.cpp gotimelayout.cpp
            timerange.cpp timestamp.cpp timezone.cpp urlcredentials.cpp usertext.cpp usertextjson.cpp
    LINKS Qt6::Core simdjson::simdjson tl::expected
    PRIVATE_LINKS pcre2-8 re2)
mdash_precompile(mdash_base
    <QByteArray> <QDateTime> <QFuture> <QHash> <QLoggingCategory> <QMap> <QPromise> <QSet> <QString> <QStringList> <QTimeZone>
    <QUrl> <QVariant> <algorithm> <chrono> <condition_variable> <deque> <functional> <map> <memory> <mutex> <optional> <ranges> <set> <span>
    <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector> <tl/expected.hpp> <simdjson.h>)

if(MDASH_SERVER) # apart from mdash_base, so that the console needs no POSIX header
    mdash_add_library(mdash_posix SOURCES failpoint.cpp network.cpp LINKS mdash_base)
endif()
