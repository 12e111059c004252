#include "features/nodes/nodeanswers.h"

#include "api/describedjson.h"
#include "base/urlcredentials.h"
#include "features/live/livefeature.h"
#include "features/nodes/noderounds.h"
#include "features/queries/runningqueries.h"
#include "platform/cluster/nodesstore.h"
#include "platform/config/urlpasswords.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Longest first. Short ones are left out: they may be common words, and the places of their masks would tell which.
QStringList configuredSecretsOf(const NodeBase &node)
{
    constexpr qsizetype shortest = 8;
    QStringList secrets{QString::fromUtf8(node.secretKey.reveal())};
    for (const Setting &setting : node.settings->all()) {
        const QString password = urlPassword().match(setting.value).captured(2);
        secrets << password << QUrl::fromPercentEncoding(password.toUtf8());
        if (setting.key->type == SettingKey::Type::Secret)
            secrets << setting.value;
    }
    secrets.removeIf([](const QString &one) { return one.size() < shortest; });
    std::sort(secrets.begin(), secrets.end(), [](const QString &a, const QString &b) { return a.size() > b.size(); });
    return secrets;
}

} // namespace

std::string NodeAnswers::answer(const NodeQuestion &question)
{
    switch (question.kind) {
    case NodeQuestion::Kind::Reach: return jsonOf(reach());
    case NodeQuestion::Kind::Live: return jsonOf(m_live.figures());
    case NodeQuestion::Kind::Log: return jsonOf(log(question));
    case NodeQuestion::Kind::Inside:
        return jsonOf(NodeInside{readAnswer<ReadinessReport>(m_node.health.readiness()).value_or(ReadinessReport()), reach(),
                                 m_live.figures(), log(question)});
    case NodeQuestion::Kind::Queries: return jsonOf(m_queries.report(OrgId{question.orgId}));
    case NodeQuestion::Kind::CancelQuery: return m_queries.cancel(question.subject.toLongLong()) ? "true" : "false";
    default: return "{}";
    }
}

NodeReach NodeAnswers::reach()
{
    const auto findings = m_node.findings.all();
    const bool isRedisAway = std::ranges::any_of(findings, [](const Finding &one) { return one.kind == "redis-unavailable"_L1; });
    const auto database = m_store.database();
    return {database ? std::optional(database->latencyMs) : std::nullopt,
            !m_node.redis ? u"off"_s
            : isRedisAway ? u"failing"_s
                          : u"ok"_s,
            m_rounds.heard()};
}

/// The log is to hold no secret; the masks are for what libraries and other servers quote.
NodeLogReport NodeAnswers::log(const NodeQuestion &question) const
{
    const auto lines = RecentLog::ofProcess().after(question.after, question.level);
    const QStringList secrets = configuredSecretsOf(m_node);
    NodeLogReport report{{}, std::ssize(lines) > question.limit};
    for (auto line = lines.end() - std::clamp<qint64>(question.limit, 0, std::ssize(lines)); line != lines.end(); ++line) {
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
