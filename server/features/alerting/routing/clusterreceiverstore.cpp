#include "features/alerting/routing/clusterreceiverstore.h"

#include "base/try.h"
#include "features/alerting/routing/notificationdocument.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include "model/principal.h"
#include <QJsonDocument>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QJsonDocument comparableSettingsOf(const StoredIntegration &integration)
{
    return QJsonDocument::fromJson(QByteArray::fromStdString(integration.settings));
}

bool sendsAlike(const StoredIntegration &one, const StoredIntegration &other)
{
    return std::tie(one.type, one.secrets, one.sendResolved, one.isShadowed) ==
               std::tie(other.type, other.secrets, other.sendResolved, other.isShadowed) &&
           comparableSettingsOf(one) == comparableSettingsOf(other);
}

} // namespace

const DeclaredTables clusterReceiverTables{{.name = u"cluster_receiver"_s, .copied = Copied::ReadOnly, .unhashed = {u"judged_at"_s}}};

Result<std::optional<ClusterReceiver>> ClusterReceiverStore::find()
{
    return m_database.selectOne(u"SELECT r.org_id, r.receiver, r.provenance, org.name FROM cluster_receiver r"
                                " JOIN org ON org.id = r.org_id WHERE r.receiver <> '' ORDER BY r.org_id"_s,
                                {},
                                [](const Row &row) { return ClusterReceiver{row.id<OrgId>(0), row.text(1), row.text(2), row.text(3)}; });
}

Result<void> ClusterReceiverStore::set(const ClusterReceiver &receiver)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(u"node"_s, {});
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = '', provenance = ''"_s));
        const ColumnValues row{{"org_id", receiver.orgId}, {"receiver", u""_s}, {"provenance", u""_s}, {"judged_at", 0}};
        TRY(writeRows(m_database, u"cluster_receiver"_s, {.keyColumns = 1}, {row}));
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = ?, provenance = ? WHERE org_id = ?"_s,
                               {receiver.name, receiver.provenance, receiver.orgId}));
        return {};
    });
}

Result<void> ClusterReceiverStore::rename(OrgId orgId, const QString &name)
{
    return m_database.execute(u"UPDATE cluster_receiver SET receiver = ? WHERE org_id = ?"_s, {name, orgId}).map([](qint64) {});
}

Result<void> ClusterReceiverStore::checkEdit(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after)
{
    const bool isFileOrCommand = caller.kind == Principal::Kind::ServiceAccount && caller.userId == UserId();
    const auto chosen = TRY(find());
    if (caller.isServerAdmin || isFileOrCommand || !chosen || chosen->orgId != caller.orgId)
        return {};
    QStringList names{chosen->name};
    for (qsizetype i = 0; i < names.size(); ++i) {
        const auto integrationsIn = [&](const NotificationDocument &document) {
            const auto point = std::ranges::find(document.contactPoints, names[i], &StoredContactPoint::name);
            return point == document.contactPoints.end() ? std::vector<StoredIntegration>() : point->integrations;
        };
        const std::vector<StoredIntegration> stored = integrationsIn(before);
        if (!std::ranges::equal(stored, integrationsIn(after), sendsAlike))
            return fail(ErrorCode::Forbidden,
                        userText("routing.guardedByCluster",
                                 u"contact point \"%1\" gets the cluster's own alerts, so only a server administrator can change it"_s,
                                 names[i]));
        for (const StoredIntegration &integration : stored) {
            if (const QString fallback = comparableSettingsOf(integration)["fallbackTo"_L1].toString();
                !fallback.isEmpty() && !names.contains(fallback))
                names.append(fallback);
        }
    }
    return {};
}

} // namespace mdash
