#include "features/outage/peers/hostfindings.h"

#include "platform/storage/hostsurvey.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Neither client library has a code for a certificate that is rejected.
bool isServerSilent(const ConnectFailure &failure)
{
    return failure.failure == SqlFailure::ConnectionLost && !failure.sentence.contains("certificate"_L1);
}

QString roleOfHost(const SurveyedHost &host, const Succession &succession, const QString &clusterId)
{
    if (host.failure)
        return isServerSilent(*host.failure) ? u"down"_s : u"refusing"_s;
    if (host.members.clusterId.isEmpty() || (!clusterId.isEmpty() && host.members.clusterId != clusterId))
        return u"foreign"_s;
    if (host.standing == Standing::Superseded || succession.rival(host.server.host) == Succession::Rival::FarBehind)
        return u"superseded"_s;
    if (host.server.isWritable)
        return host.isChosen ? u"primary"_s : u"writable"_s;
    if (host.standing == Standing::Current)
        return u"read-only"_s;
    // Without the newest entry it is on an earlier timeline, where a higher position does not mean newer data.
    const qint64 newest = succession.newest(host.server.clusterId).value_or(SuccessionEntry()).since;
    return host.server.entry().value_or(SuccessionEntry()).since < newest ? u"outdated"_s : u"standby"_s;
}

} // namespace

std::map<QString, qint64> progressOfPosition(const QString &position)
{
    static const QRegularExpression postgres(u"^([0-9A-F]+)/([0-9A-F]+)$"_s), mariadb(uR"(^(\d+)-\d+-(\d+)$)"_s),
        mysqlRange(uR"(:(\d+)(?:-(\d+))?)"_s);
    if (const auto location = postgres.match(position); location.hasMatch())
        return {{u"wal"_s, (location.captured(1).toLongLong(nullptr, 16) << 32) + location.captured(2).toLongLong(nullptr, 16)}};
    std::map<QString, qint64> progress;
    for (const QString &source : QString(position).remove(u' ').split(u',')) {
        if (const auto gtid = mariadb.match(source); gtid.hasMatch())
            progress[gtid.captured(1)] = gtid.captured(2).toLongLong();
        for (const QRegularExpressionMatch &range : mysqlRange.globalMatch(source)) {
            const qint64 first = range.captured(1).toLongLong(), last = std::max(first, range.captured(2).toLongLong());
            progress[source.section(u':', 0, 0)] += last - first + 1;
        }
    }
    return progress;
}

std::optional<std::vector<HostFinding>> hostFindingsOf(const Succession &succession, const QString &clusterId)
{
    const Succession::Survey survey = succession.recentSurvey();
    if (!survey)
        return std::nullopt;
    // The entry knows of a failover that this node has missed, but has the address as its author spelt it.
    QString lastPrimary = succession.newest(clusterId).value_or(SuccessionEntry()).host;
    if (std::ranges::none_of(*survey, [&](const SurveyedHost &host) { return host.server.host == lastPrimary; }))
        lastPrimary = succession.serverInUse().value_or(ServerFacts()).host;
    std::vector<HostFinding> findings;
    for (const SurveyedHost &host : *survey) {
        findings.push_back({.address = host.server.host,
                            .role = roleOfHost(host, succession, clusterId),
                            .wasPrimary = host.server.host == lastPrimary,
                            .error = host.failure ? host.failure->sentence : UserText(),
                            .heartbeatAt = host.members.newestHeartbeat,
                            .position = host.position});
        if (host.server.entry()) // otherwise its timeline is unknown
            findings.back().progress = progressOfPosition(host.position);
    }
    return findings;
}

} // namespace mdash
