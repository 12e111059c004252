#include "features/operations/licence/licencenodestatus.h"

#include "api/codec/describedjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 licenceCatchUpMs = 60'000;

LicenceNodeStatus toNodeStatus(const LicenceStatus &status, const QString &rootUrl)
{
    return {.state = status.stateName(),
            .version = status.version,
            .jti = status.licence ? status.licence->id : QString(),
            .host = licensedHost(rootUrl)};
}

LicenceNodeStatus nodeStatusInHeartbeat(const ClusterNode &node)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    const JsonValue notified = detail ? detail->root()["licence"] : JsonValue();
    if (!notified.isObject())
        return {.state = u"unknown"_s};
    return {.state = notified["state"].text(),
            .version = notified["version"].integer(0),
            .jti = notified["jti"].text(),
            .host = notified["host"].text()};
}

/// States are not compared, because all nodes use the same clock and only read it at different times.
QString agreementOfNodeStatuses(const LicenceNodeStatus &other, const LicenceNodeStatus &own, bool isChangeRecent)
{
    if (other.state == "unknown"_L1)
        return other.state;
    if (other.version != own.version)
        return isChangeRecent || other.version > own.version ? u"pending"_s : u"differs"_s;
    return other.jti == own.jti && (other.host == own.host || own.state == "none"_L1) ? u"same"_s : u"differs"_s;
}

} // namespace

void writeLicenceNodeStatus(JsonWriter &heartbeat, const LicenceStatus &status, const QString &rootUrl)
{
    const LicenceNodeStatus nodeStatus = toNodeStatus(status, rootUrl);
    heartbeat.key("licence").beginObject().member("state", nodeStatus.state).member("version", nodeStatus.version);
    heartbeat.member("jti", nodeStatus.jti).member("host", nodeStatus.host).endObject();
}

std::vector<LicenceNodeStatus> licenceNodeStatuses(const ClusterState &cluster, const QString &ownId, const LicenceStatus &own,
                                                   const QString &rootUrl)
{
    const LicenceNodeStatus mine = toNodeStatus(own, rootUrl);
    std::vector<LicenceNodeStatus> nodeStatuses;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive())
            continue;
        LicenceNodeStatus nodeStatus = node.id == ownId ? mine : nodeStatusInHeartbeat(node);
        nodeStatus.nodeId = node.id;
        nodeStatus.name = node.name;
        nodeStatus.agreement = agreementOfNodeStatuses(nodeStatus, mine, cluster.now < own.installedAt + licenceCatchUpMs);
        nodeStatuses.push_back(std::move(nodeStatus));
    }
    return nodeStatuses;
}

} // namespace mdash
