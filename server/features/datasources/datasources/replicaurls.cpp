#include "features/datasources/datasources/replicaurls.h"

#include "api/codec/describedjson.h"
#include "panels/sourcetypes/sourcetype.h"

namespace mdash {

bool mayHaveReplicas(const DataSource &source)
{
    return std::ranges::count(sourceTypeOf(source.type.toStdString()).settings, replicasSetting, &SourceSetting::key) > 0;
}

QStringList replicaUrlsOf(const DataSource &source)
{
    QStringList urls;
    if (source.jsonData.find(replicasSetting) == std::string::npos || !mayHaveReplicas(source))
        return urls;
    const auto json = JsonDocument::parse(source.jsonData);
    for (const JsonValue &url : (json ? json->root()[replicasSetting] : JsonValue()).elements())
        urls.append(url.text().trimmed());
    urls.removeAll(QString());
    return urls;
}

void setReplicaUrls(DataSource &source, const QStringList &urls)
{
    if (urls != replicaUrlsOf(source))
        source.jsonData = withMembersOfObject(source.jsonData, {{replicasSetting, jsonOf(urls)}});
}

} // namespace mdash
