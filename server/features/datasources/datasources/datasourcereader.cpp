#include "features/datasources/datasources/datasourcereader.h"

#include "base/json.h"
#include "base/urlcredentials.h"
#include "features/datasources/datasources/replicaurls.h"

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
    QStringList replicas = replicaUrlsOf(source);
    std::ranges::transform(replicas, replicas.begin(), redactedSourceUrl);
    setReplicaUrls(source, replicas);
    if (!rawMember(source.jsonData, addedParameters).empty())
        source.jsonData = withMembersOfObject(source.jsonData, {{addedParameters, R"("")"}});
    return source;
}

void restoreRedactedUrls(DataSource &draft, const DataSource &stored)
{
    if (draft.url == redactedSourceUrl(stored.url))
        draft.url = stored.url;
    QStringList replicas = replicaUrlsOf(draft);
    for (const QString &url : replicaUrlsOf(stored))
        std::ranges::replace(replicas, redactedSourceUrl(url), url);
    setReplicaUrls(draft, replicas);
}

} // namespace mdash
