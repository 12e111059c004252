mdash_add_library(mdash_base
    SOURCES badrequest.cpp duration.cpp error.cpp failpoint.cpp json.cpp jsonsplice.cpp network.cpp queryinterval.cpp regex.cpp
            textfile.cpp timeformat.cpp timestamp.cpp timerange.cpp
    LINKS Qt6::Core simdjson::simdjson tl::expected
    PRIVATE_LINKS pcre2-8)
target_precompile_headers(mdash_base PRIVATE
    <QByteArray> <QHash> <QString> <QStringList> <QVariant> <algorithm> <chrono> <functional> <map> <memory> <optional>
    <string> <string_view> <unordered_map> <utility> <variant> <vector> <tl/expected.hpp> <simdjson.h>)
