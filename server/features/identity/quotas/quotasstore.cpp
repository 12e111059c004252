#include "features/identity/quotas/quotasstore.h"

#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables quotaTables{{u"quota"_s, Copied::ReadOnly}};

namespace {

/// Where the things of a kind are, with a condition that holds for all that count.
QString countedIn(const QString &target)
{
    static const QMap<QString, QString> places{
        {u"org_user"_s, u"org_user WHERE user_id IN (SELECT id FROM user_account WHERE is_service_account = 0)"_s},
        {u"user"_s, u"user_account WHERE is_service_account = 0"_s},
        {u"org"_s, u"org WHERE 1 = 1"_s},
        {u"dashboard"_s, u"dashboard WHERE 1 = 1"_s},
        {u"data_source"_s, u"data_source WHERE 1 = 1"_s},
        {u"alert_rule"_s, u"alert_rule WHERE provenance <> 'dashboard'"_s},
        {u"api_key"_s, u"api_token WHERE 1 = 1"_s},
    };
    return places.value(target);
}

qint64 firstInteger(const Row &row)
{
    return row.integer(0);
}

} // namespace

Result<QMap<QString, qint64>> QuotasStore::limitsOf(const QuotaOwner &owner)
{
    QMap<QString, qint64> limits;
    auto done = m_database.forEach(u"SELECT target, allowed FROM quota WHERE org_id = ? AND user_id = ?"_s, {owner.orgId, owner.userId},
                                   [&](const Row &row) { limits.insert(row.text(0), row.integer(1)); });
    return done.map([&] { return limits; });
}

Result<void> QuotasStore::setLimit(const QuotaOwner &owner, const QString &target, qint64 limit)
{
    const QString sql = m_database.dialect().upsert(u"quota"_s, {u"org_id"_s, u"user_id"_s, u"target"_s}, {u"allowed"_s});
    return m_database.execute(sql, {owner.orgId, owner.userId, target, limit}).map([](qint64) {});
}

Result<qint64> QuotasStore::used(const QuotaOwner &owner, const QString &target)
{
    const QString place = countedIn(target);
    if (place.isEmpty())
        return 0;
    QString sql = u"SELECT COUNT(*) FROM "_s + place;
    SqlValues values;
    if (owner.orgId.isSet()) {
        sql += u" AND org_id = ?"_s;
        values.emplace_back(owner.orgId);
    } else if (owner.userId.isSet()) {
        sql += u" AND user_id = ?"_s;
        values.emplace_back(owner.userId);
    }
    return m_database.selectOne(sql, values, firstInteger).map([](const std::optional<qint64> &count) { return count.value_or(0); });
}

Result<bool> QuotasStore::exists(const QuotaOwner &owner)
{
    const bool isOrganisation = owner.orgId.isSet();
    const QString sql = isOrganisation ? u"SELECT id FROM org WHERE id = ?"_s : u"SELECT id FROM user_account WHERE id = ? AND is_service_account = 0"_s;
    const qint64 id = isOrganisation ? owner.orgId.value : owner.userId.value;
    return m_database.selectOne(sql, {id}, firstInteger).map([](const std::optional<qint64> &found) { return found.has_value(); });
}

} // namespace mdash
