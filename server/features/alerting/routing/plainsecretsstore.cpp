#include "features/alerting/routing/plainsecretsstore.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtree.h"
#include "features/alerting/routing/alertchange.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<void> encryptPlainSecretsOf(StoredIntegration &integration, OrgId orgId, NotificationConfigStore &configs)
{
    const IntegrationType &type = integrationTypeOf(integration.type);
    std::map<std::string, Secret> secrets;
    const std::string others = changedSettings(type, integration.settings, [&](const std::string &name, const JsonValue &value) {
        const bool isMoved = type.wasOnlyStored() && type.isSecret(name) && !value.string().empty() && integration.sealedSettings.isEmpty();
        if (isMoved)
            secrets.emplace(name, value.text().toUtf8());
        return isMoved ? std::nullopt : std::optional(value.json());
    });
    for (const auto &[name, secret] : secrets) // replaces an encrypted one, which is from before a rollback
        integration.secrets[name] = TRY(configs.encrypt(orgId, integration.uid, name, secret));
    if (!secrets.empty())
        integration.settings = others;
    return {};
}

Result<void> encryptPlainSecretsOfVersion(Database &database, NotificationConfigStore &configs, OrgId orgId, qint64 version)
{
    const auto text = TRY(database.selectOne(u"SELECT config FROM alert_config WHERE org_id = ? AND version = ?"_s, {orgId, version},
                                             [](const Row &row) { return row.utf8(0); }));
    NotificationDocument document = readNotifications(text.value_or(std::string()), version).value_or(NotificationDocument());
    const std::string before = notificationsText(document);
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &integration : point.integrations)
            TRY(encryptPlainSecretsOf(integration, orgId, configs));
    }
    TRY(configs.seal(orgId, document));
    const std::string after = notificationsText(document);
    if (after == before)
        return {};
    TRY(database.transact([&](Transaction &transaction) -> Result<void> {
        TRY(nextAlertChange(database, transaction, AlertChange::Config, orgId)); // or the nodes take it for a restore
        TRY(database.execute(u"UPDATE alert_config SET config = ? WHERE org_id = ? AND version = ?"_s,
                             {SqlValue::text(after), orgId, version}));
        return {};
    }));
    return {};
}

} // namespace

Result<void> encryptPlainSecrets(Database &database, NotificationConfigStore &configs)
{
    const SchemaState schema = TRY(SchemaStore(database).state());
    SqlValues patterns;
    if (schema.contracted >= firstSealingRelease)
        patterns.push_back(SqlValue::text(std::string("%")));
    for (const IntegrationType &type : integrationTypes()) {
        if (type.wasOnlyStored())
            patterns.push_back(SqlValue::text(R"(%"type":")" + std::string(type.type) + R"("%)"));
    }
    // A version in which any settings are sealed has been through here, or was written later.
    const QString condition = u"(%1) AND config NOT LIKE ?"_s.arg(QStringList(std::ssize(patterns), u"config LIKE ?"_s).join(u" OR "_s));
    patterns.push_back(SqlValue::text(std::string(R"(%,"sealedSettings":"%)")));
    const auto versions = TRY(database.select(u"SELECT org_id, version FROM alert_config WHERE %1 ORDER BY version DESC"_s.arg(condition),
                                              patterns, [](const Row &row) { return std::pair(row.id<OrgId>(0), row.integer(1)); }));
    for (const auto &[orgId, version] : versions)
        TRY(encryptPlainSecretsOfVersion(database, configs, orgId, version));
    return {};
}

} // namespace mdash
