#include "features/datasources/datasources/datasourcereader.h"

#include "base/json.h"
#include "base/urlcredentials.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString redactedSourceUrl(const QString &url)
{
    const std::string scheme = url.contains("://"_L1) ? "" : "tcp://"; // databases are given as host:port
    return QString::fromStdString(withoutUrlCredentials(scheme + url.toStdString()).substr(scheme.size()));
}

DataSource shownTo(const Principal &reader, DataSource source)
{
    constexpr auto addedParameters = "customQueryParameters";
    if (reader.role >= OrgRole::Admin)
        return source;
    source.url = redactedSourceUrl(source.url);
    if (!rawMember(source.jsonData, addedParameters).empty())
        source.jsonData = withMembersOfObject(source.jsonData, {{addedParameters, R"("")"}});
    return source;
}

} // namespace mdash
