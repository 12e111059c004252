#include "features/signin/settings/signinsettingsstore.h"

#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables signInSettingTables{{u"sign_in_setting"_s, Copied::ReadOnly}};

namespace {

SecretPlace signInSettingsPlace(const QString &provider)
{
    return {OrgId{}, u"sign_in_setting"_s, provider, u"settings"_s};
}

} // namespace

Result<StoredMethods> SignInSettingsStore::all()
{
    const auto read = [](const Row &row) { return std::tuple(row.text(0), row.text(1), row.bytes(2)); };
    const auto rows = TRY(m_database.select(u"SELECT provider, uid, settings FROM sign_in_setting"_s, {}, read));
    StoredMethods methods;
    for (const auto &[provider, uid, encrypted] : rows) {
        const auto settings = m_secrets.open(signInSettingsPlace(provider), encrypted).and_then([](const Secret &json) {
            return JsonDocument::parse(json.reveal().toStdString());
        });
        if (!settings && settings.error().code == ErrorCode::Unavailable)
            return tl::unexpected(settings.error());
        methods[provider] = {uid, settings ? std::optional(*settings) : std::nullopt};
    }
    return methods;
}

Result<void> SignInSettingsStore::save(const QString &provider, const QString &uid, const std::string &json)
{
    const QByteArray encrypted = TRY(m_secrets.seal(signInSettingsPlace(provider), Secret(QByteArray::fromStdString(json))));
    const auto now = TRY(m_database.selectOne(u"SELECT DBNOW"_s, {}, [](const Row &row) { return row.integer(0); }));
    const QString sql = m_database.dialect().upsert(u"sign_in_setting"_s, {u"provider"_s}, {u"uid"_s, u"settings"_s, u"updated_at"_s});
    return m_database.executePublishing({signInSettingsTopic, provider}, sql, {provider, uid, encrypted, now.value_or(0)});
}

Result<bool> SignInSettingsStore::remove(const QString &provider)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(signInSettingsTopic, provider);
        return m_database.execute(u"DELETE FROM sign_in_setting WHERE provider = ?"_s, {provider}).map(anyRow);
    });
}

} // namespace mdash
