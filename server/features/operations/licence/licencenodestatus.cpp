#include "features/licence/licencebeliefs.h"

#include "api/describedjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 licenceCatchUpMs = 60'000;

LicenceBelief beliefOfStatus(const LicenceStatus &status, const QString &rootUrl)
{
    return {.state = status.stateName(),
            .version = status.version,
            .jti = status.licence ? status.licence->id : QString(),
            .host = licensedHost(rootUrl)};
}

LicenceBelief beliefInHeartbeat(const ClusterNode &node)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    const JsonValue told = detail ? detail->root()["licence"] : JsonValue();
    if (!told.isObject())
        return {.state = u"unknown"_s};
    return {.state = told["state"].text(), .version = told["version"].integer(0), .jti = told["jti"].text(), .host = told["host"].text()};
}

/// States are not compared: all judge by one clock, and only look at it at different moments.
QString agreementOfBeliefs(const LicenceBelief &other, const LicenceBelief &own, bool isChangeRecent)
{
    if (other.state == "unknown"_L1)
        return other.state;
    if (other.version != own.version)
        return isChangeRecent || other.version > own.version ? u"pending"_s : u"differs"_s;
    return other.jti == own.jti && (other.host == own.host || own.state == "none"_L1) ? u"same"_s : u"differs"_s;
}

} // namespace

void writeLicenceBelief(JsonWriter &heartbeat, const LicenceStatus &status, const QString &rootUrl)
{
    const LicenceBelief belief = beliefOfStatus(status, rootUrl);
    heartbeat.key("licence").beginObject().member("state", belief.state).member("version", belief.version);
    heartbeat.member("jti", belief.jti).member("host", belief.host).endObject();
}

std::vector<LicenceBelief> licenceBeliefs(const ClusterState &cluster, const QString &ownId, const LicenceStatus &own,
                                          const QString &rootUrl)
{
    const LicenceBelief mine = beliefOfStatus(own, rootUrl);
    std::vector<LicenceBelief> beliefs;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive())
            continue;
        LicenceBelief belief = node.id == ownId ? mine : beliefInHeartbeat(node);
        belief.nodeId = node.id;
        belief.name = node.name;
        belief.agreement = agreementOfBeliefs(belief, mine, cluster.now < own.installedAt + licenceCatchUpMs);
        beliefs.push_back(std::move(belief));
    }
    return beliefs;
}

} // namespace mdash
