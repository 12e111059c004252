#include "features/operations/nodes/nodereportbuilder.h"

#include "api/codec/describedjson.h"
#include "base/urlcredentials.h"
#include "features/datasources/queries/runningqueries.h"
#include "features/operations/live/livefeature.h"
#include "features/operations/nodes/clusterrpc.h"
#include "platform/cluster/nodesstore.h"
#include "platform/config/urlpasswords.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Longest first. Short secrets are omitted, because they may be common words, which the positions of the masks would reveal.
QStringList configuredSecretsOf(const NodeBase &node)
{
    constexpr qsizetype minimum = 8;
    QStringList secrets{QString::fromUtf8(node.secretKey.reveal())};
    for (const Setting &setting : node.settings->all()) {
        const QString password = urlPassword().match(setting.value).captured(2);
        secrets << password << QUrl::fromPercentEncoding(password.toUtf8());
        if (setting.key->type == SettingKey::Type::Secret)
            secrets << setting.value;
    }
    secrets.removeIf([](const QString &one) { return one.size() < minimum; });
    std::sort(secrets.begin(), secrets.end(), [](const QString &a, const QString &b) { return a.size() > b.size(); });
    return secrets;
}

} // namespace

std::string NodeReportBuilder::handle(const ClusterRequest &rpcRequest)
{
    switch (rpcRequest.kind) {
    case ClusterRequest::Kind::Connectivity: return jsonOf(connectivity());
    case ClusterRequest::Kind::Live: return jsonOf(m_live.stats());
    case ClusterRequest::Kind::Log: return jsonOf(log(rpcRequest));
    case ClusterRequest::Kind::Diagnostics:
        return jsonOf(NodeInternals{readResponse<ReadinessReport>(m_node.health.readiness()).value_or(ReadinessReport()), connectivity(),
                                    m_live.stats(), log(rpcRequest)});
    case ClusterRequest::Kind::Queries: return jsonOf(m_queries.report(OrgId{rpcRequest.orgId}));
    case ClusterRequest::Kind::CancelQuery: return m_queries.cancel(rpcRequest.subject.toLongLong()) ? "true" : "false";
    default: return "{}";
    }
}

NodeConnectivity NodeReportBuilder::connectivity()
{
    const auto warnings = m_node.warnings.all();
    const bool isRedisUnavailable = std::ranges::any_of(warnings, [](const Finding &one) { return one.kind == "redis-unavailable"_L1; });
    const auto database = m_store.database();
    return {database ? std::optional(database->latencyMs) : std::nullopt,
            !m_node.redis        ? u"off"_s
            : isRedisUnavailable ? u"failing"_s
                                 : u"ok"_s,
            m_rpc.recentlySeenNodes()};
}

/// The log should contain no secrets. Masking covers those that libraries and other servers quote.
NodeLogReport NodeReportBuilder::log(const ClusterRequest &rpcRequest) const
{
    const auto lines = RecentLog::ofProcess().after(rpcRequest.after, rpcRequest.level);
    const QStringList secrets = configuredSecretsOf(m_node);
    NodeLogReport report{{}, std::ssize(lines) > rpcRequest.limit};
    for (auto line = lines.end() - std::clamp<qint64>(rpcRequest.limit, 0, std::ssize(lines)); line != lines.end(); ++line) {
        QString message = QString::fromUtf8(line->message);
        for (const QString &secret : secrets)
            message.replace(secret, maskedSecret());
        report.lines.push_back(
            {line->number, line->time, QString::fromLatin1(logLevelNames[static_cast<std::size_t>(line->level)]),
             QString::fromUtf8(line->logger),
             QString::fromStdString(withoutUrlCredentials(withoutUrlPasswords(message).toStdString(), maskedSecret().toStdString()))});
    }
    return report;
}

} // namespace mdash
