#include "features/licence/licencestore.h"

#include "platform/cluster/clusterhistory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<StoredLicence> LicenceStore::find()
{
    return m_database
        .selectOne(
            u"SELECT version, token, issued_at, newest_issued_at, latest_time, installed_at, installed_by, DBNOW FROM licence WHERE one = 1"_s,
            {},
            [](const Row &row) {
                return StoredLicence{row.integer(0), row.text(1),    row.integer(2), row.integer(3),
                                     row.integer(4), row.integer(5), row.text(6),    row.integer(7)};
            })
        .and_then([](const std::optional<StoredLicence> &found) -> Result<StoredLicence> {
            if (!found)
                return fail(ErrorCode::Internal, u"table licence has lost its row"_s);
            return *found;
        });
}

Result<bool> LicenceStore::install(const Given &given)
{
    return replace(given, u"issued_at <= ?"_s);
}

Result<bool> LicenceStore::offer(const Given &given)
{
    return replace(given, u"newest_issued_at < ?"_s);
}

/// MySQL sees in each assignment what the ones before it have set, so newest_issued_at changes last. A newer licence also tells the time
/// anew: a clock that once was wrong does not end it.
Result<bool> LicenceStore::replace(const Given &given, const QString &condition)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        const auto replaced = m_database.execute(
            u"UPDATE licence SET version = version + 1, token = ?, issued_at = ?, installed_at = DBNOW, installed_by = ?,"
            " latest_time = CASE WHEN newest_issued_at < ? THEN DBNOW ELSE latest_time END,"
            " newest_issued_at = CASE WHEN newest_issued_at < ? THEN ? ELSE newest_issued_at END WHERE one = 1 AND "_s +
                condition,
            {given.token, given.issuedAt, given.by, given.issuedAt, given.issuedAt, given.issuedAt, given.issuedAt});
        if (!replaced)
            return tl::unexpected(replaced.error());
        if (*replaced == 0)
            return false;
        return recordHistory(m_database, u"licence-installed"_s, {}, given.by, given.customer).map([] { return true; });
    });
}

Result<bool> LicenceStore::remove(const QString &by)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        const auto removed = m_database.execute(
            u"UPDATE licence SET version = version + 1, token = '', issued_at = 0, installed_at = DBNOW, installed_by = ?"
            " WHERE one = 1 AND token <> ''"_s,
            {by});
        if (!removed)
            return tl::unexpected(removed.error());
        if (*removed == 0)
            return false;
        return recordHistory(m_database, u"licence-removed"_s, {}, by).map([] { return true; });
    });
}

Result<void> LicenceStore::noteTime()
{
    return m_database.execute(u"UPDATE licence SET latest_time = DBNOW WHERE one = 1 AND latest_time < DBNOW"_s).map([](qint64) {});
}

} // namespace mdash
