#include "platform/cluster/previousrelease.h"

#include "base/try.h"
#include "platform/cluster/nodemembership.h"
#include "platform/storage/schemastore.h"

#include <QCryptographicHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

constexpr int previousSchemaRelease = 4, previousFeatureLevel = 3;
constexpr std::string_view featureLevelField = "featureLevel";

void reportFeatureLevel(JsonWriter &heartbeat)
{
    heartbeat.member(featureLevelField, previousFeatureLevel);
}

Result<QStringList> nodesBeforePreviousRelease(Database &database, const QString &exceptId)
{
    QStringList names;
    const auto read = [&names](const Row &row) {
        const auto detail = JsonDocument::parse(row.utf8(1)); // empty before the first heartbeat
        if (detail && detail->root().size() > 0 && detail->root()[featureLevelField].integer() < previousFeatureLevel)
            names.append(u"%1 (0.3.0 or 0.4.0, expected 0.5.0)"_s.arg(row.text(0)));
    };
    TRY(database.forEach(u"SELECT name, detail FROM cluster_node WHERE release_no = ? AND state <> 'gone' AND heartbeat_at >= DBNOW - ?"
                         " AND node_id <> ? ORDER BY name"_s,
                         {previousSchemaRelease, static_cast<qint64>(NodeMembership::goneAfter.count()), exceptId}, read));
    return names;
}

Result<bool> previousReleaseMayRun(Database &database)
{
    return SchemaStore(database).state().map([](const SchemaState &state) { return state.contracted <= previousSchemaRelease; });
}

FormerFilesHash FormerFilesHash::of(const QStringList &labels, const std::function<QByteArray(qsizetype)> &contentOf)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    bool mayHaveNamedTrees = false;
    for (qsizetype i = 0; i < labels.size(); ++i) {
        const QByteArray content = contentOf(i);
        hash.addData(labels[i].toUtf8() + '\0' + QByteArray::number(content.size()) + '\0');
        hash.addData(content);
        mayHaveNamedTrees |= labels[i].startsWith("alerting/"_L1) && content.contains("policyTrees");
    }
    return {QString::fromLatin1(hash.result().toHex()), mayHaveNamedTrees ? " current with trees" : " current"};
}

void writeSwitchesOfIntegration(JsonWriter &integration, bool usesAlertmanagerIncidentKey)
{
    integration.member("proxyApproved", true).member("keepsEmptyTexts", true).member("linksAlertPages", true);
    integration.member("origin", usesAlertmanagerIncidentKey ? "imported" : "created");
}

Result<void> markSwitchesAsCopied(Database &copy)
{
    return copy.run(u"ALTER TABLE compatibility ADD COLUMN copy_hash BIGINT"_s);
}

} // namespace mdash
