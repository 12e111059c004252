#include "features/licence/licencestore.h"

#include "platform/cluster/clusterhistory.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString renameKeyOf(const Licence &licence)
{
    return QString::fromLatin1(sha256Hex(licence.id.toUtf8()));
}

} // namespace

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
    const qint64 issuedAt = given.licence.issuedAt;
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto replaced = m_database.execute(
            u"UPDATE licence SET version = version + 1, token = ?, issued_at = ?, installed_at = DBNOW, installed_by = ?,"
            " latest_time = CASE WHEN newest_issued_at < ? THEN DBNOW ELSE latest_time END,"
            " newest_issued_at = CASE WHEN newest_issued_at < ? THEN ? ELSE newest_issued_at END WHERE one = 1 AND "_s +
                condition,
            {given.token, issuedAt, given.by, issuedAt, issuedAt, issuedAt, issuedAt});
        if (!replaced)
            return tl::unexpected(replaced.error());
        if (*replaced == 0)
            return false;
        transaction.publish(licenceTopic, {});
        return recordHistory(m_database, u"licence-installed"_s, {}, given.by, given.licence.customer)
            .and_then([&] { return record(u"installed"_s, given.licence, given.by); })
            .map([] { return true; });
    });
}

Result<bool> LicenceStore::remove(const Licence &held, const QString &by)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto removed = m_database.execute(
            u"UPDATE licence SET version = version + 1, token = '', issued_at = 0, installed_at = DBNOW, installed_by = ?"
            " WHERE one = 1 AND token <> ''"_s,
            {by});
        if (!removed)
            return tl::unexpected(removed.error());
        if (*removed == 0)
            return false;
        transaction.publish(licenceTopic, {});
        return recordHistory(m_database, u"licence-removed"_s, {}, by).and_then([&] { return record(u"removed"_s, held, by); }).map([] {
            return true;
        });
    });
}

Result<void> LicenceStore::noteTime()
{
    return m_database.execute(u"UPDATE licence SET latest_time = DBNOW WHERE one = 1 AND latest_time < DBNOW"_s).map([](qint64) {});
}

Result<qint64> LicenceStore::renamedAt(const Licence &licence)
{
    return m_database
        .selectOne(u"SELECT renamed_at FROM licence_rename WHERE licence_key = ?"_s, {renameKeyOf(licence)},
                   [](const Row &row) { return row.integer(0); })
        .map([](std::optional<qint64> found) { return found.value_or(0); });
}

Result<qint64> LicenceStore::noteRename(const Licence &moved, qint64 at)
{
    return m_database
        .transact([&](Transaction &) {
            return m_database.insertIfAbsent(u"licence_rename"_s, {u"licence_key"_s, u"renamed_at"_s}, {renameKeyOf(moved), at})
                .and_then([&](bool isNew) { return isNew ? record(u"renamed"_s, moved, {}) : Result<void>(); });
        })
        .and_then([&] { return renamedAt(moved); });
}

Result<void> LicenceStore::record(const QString &act, const Licence &licence, const QString &by)
{
    return m_database
        .execute(u"INSERT INTO licence_history (happened_at, act, actor, licence_id, customer, url, valid_until)"
                 " VALUES (DBNOW, ?, ?, ?, ?, ?, ?)"_s,
                 {act, by, licence.id, licence.customer, licence.url, licence.validUntil})
        .map([](qint64) {});
}

Result<LicenceHistory> LicenceStore::history()
{
    return m_database
        .select(u"SELECT id, happened_at, act, actor, licence_id, customer, url, valid_until FROM licence_history"
                " ORDER BY id DESC LIMIT 200"_s,
                {},
                [](const Row &row) {
                    return LicenceEvent{row.integer(0), row.integer(1), row.text(2), row.text(3),
                                        row.text(4),    row.text(5),    row.text(6), row.integer(7)};
                })
        .map([](std::vector<LicenceEvent> events) { return LicenceHistory{std::move(events)}; });
}

} // namespace mdash
