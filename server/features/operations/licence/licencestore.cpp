#include "features/operations/licence/licencestore.h"

#include "base/try.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/crypto/digest.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables licenceTables{{u"licence"_s, Copied::ReadOnly}};

namespace {

QString renameKeyOf(const Licence &licence)
{
    return QString::fromLatin1(sha256Hex(licence.id.toUtf8()));
}

} // namespace

Result<StoredLicence> LicenceStore::find()
{
    static constexpr Columns columns({"version",
                                      "token",
                                      "issued_at",
                                      "newest_issued_at",
                                      "latest_time",
                                      "installed_at",
                                      "installed_by",
                                      "next_token",
                                      "next_installed_by",
                                      "next_issued_at",
                                      {"now", "DBNOW"}});
    const auto found = TRY(m_database.selectOne(columns.select(u"FROM licence WHERE one = 1"_s), {}, [](const Row &row) {
        return StoredLicence{.version = row.integer(columns["version"]),
                             .token = row.text(columns["token"]),
                             .issuedAt = row.integer(columns["issued_at"]),
                             .newestIssuedAt = row.integer(columns["newest_issued_at"]),
                             .latestTime = row.integer(columns["latest_time"]),
                             .installedAt = row.integer(columns["installed_at"]),
                             .installedBy = row.text(columns["installed_by"]),
                             .now = row.integer(columns["now"]),
                             .nextToken = row.text(columns["next_token"]),
                             .nextInstalledBy = row.text(columns["next_installed_by"]),
                             .nextIssuedAt = row.integer(columns["next_issued_at"])};
    }));
    if (!found)
        return fail(ErrorCode::Internal, u"the row of table licence is missing"_s);
    return *found;
}

Result<bool> LicenceStore::install(const Given &given)
{
    return replace(given, u"issued_at <= ?"_s, given.licence.issuedAt);
}

Result<bool> LicenceStore::installIfNewer(const Given &given)
{
    return replace(given, u"newest_issued_at < ?"_s, given.licence.issuedAt);
}

Result<bool> LicenceStore::activate(const Given &next, qint64 version)
{
    return replace(next, u"version = ?"_s, version);
}

Result<void> LicenceStore::schedule(const Given &given)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        const auto changed = TRY(m_database.execute(u"UPDATE licence SET version = version + 1, next_token = ?, next_installed_by = ?,"
                                                    " next_issued_at = CASE WHEN next_issued_at < ? THEN ? ELSE next_issued_at END"
                                                    " WHERE one = 1 AND COALESCE(next_token, '') <> ?"_s,
                                                    {given.token, given.by, given.licence.issuedAt, given.licence.issuedAt, given.token}));
        if (changed == 0)
            return {};
        transaction.publish(licenceTopic, {});
        return record(u"scheduled"_s, given.licence, given.by);
    });
}

/// In MySQL, each assignment sees the results of the earlier ones, so newest_issued_at is set last. A newer licence also resets
/// latest_time, so a clock that was once wrong does not expire it.
Result<bool> LicenceStore::replace(const Given &given, const QString &condition, qint64 operand)
{
    const qint64 issuedAt = given.licence.issuedAt;
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto replaced = TRY(m_database.execute(
            u"UPDATE licence SET version = version + 1, token = ?, issued_at = ?, installed_at = DBNOW, installed_by = ?,"
            " next_token = NULLIF(next_token, ?),"
            " latest_time = CASE WHEN newest_issued_at < ? THEN DBNOW ELSE latest_time END,"
            " newest_issued_at = CASE WHEN newest_issued_at < ? THEN ? ELSE newest_issued_at END WHERE one = 1 AND "_s +
                condition,
            {given.token, issuedAt, given.by, given.token, issuedAt, issuedAt, issuedAt, operand}));
        if (replaced == 0)
            return false;
        transaction.publish(licenceTopic, {});
        TRY(recordHistory(m_database, u"licence-installed"_s, {}, given.by, given.licence.customer));
        return record(u"installed"_s, given.licence, given.by).map([] { return true; });
    });
}

Result<bool> LicenceStore::remove(const Licence &installed, const QString &by)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto removed = TRY(m_database.execute(
            u"UPDATE licence SET version = version + 1, token = '', issued_at = 0, installed_at = DBNOW, installed_by = ?,"
            " next_token = NULL, newest_issued_at = CASE WHEN newest_issued_at < next_issued_at THEN next_issued_at ELSE newest_issued_at END"
            " WHERE one = 1 AND (token <> '' OR next_token IS NOT NULL)"_s,
            {by}));
        if (removed == 0)
            return false;
        transaction.publish(licenceTopic, {});
        TRY(recordHistory(m_database, u"licence-removed"_s, {}, by));
        TRY(record(u"removed"_s, installed, by));
        return true;
    });
}

Result<void> LicenceStore::recordTime()
{
    TRY(m_database.execute(u"UPDATE licence SET latest_time = DBNOW WHERE one = 1 AND latest_time < DBNOW"_s));
    return {};
}

Result<qint64> LicenceStore::renamedAt(const Licence &licence)
{
    return m_database
        .selectOne(u"SELECT renamed_at FROM licence_rename WHERE licence_key = ?"_s, {renameKeyOf(licence)},
                   [](const Row &row) { return row.integer(0); })
        .map([](std::optional<qint64> found) { return found.value_or(0); });
}

Result<qint64> LicenceStore::recordRename(const Licence &moved, qint64 at)
{
    TRY(m_database.transact([&](Transaction &) {
        return m_database.insertIfAbsent(u"licence_rename"_s, {u"licence_key"_s, u"renamed_at"_s}, {renameKeyOf(moved), at})
            .and_then([&](bool isNew) { return isNew ? record(u"renamed"_s, moved, {}) : Result<void>(); });
    }));
    return renamedAt(moved);
}

Result<void> LicenceStore::record(const QString &action, const Licence &licence, const QString &by)
{
    const ColumnValues row{
        {"happened_at", SqlExpression("DBNOW")},
        {"act", action},
        {"actor", by},
        {"licence_id", licence.id},
        {"customer", licence.customer},
        {"url", licence.url},
        {"valid_until", licence.validUntil},
    };
    TRY(m_database.execute(row.insertInto(u"licence_history"_s), row.values()));
    return {};
}

Result<LicenceHistory> LicenceStore::history()
{
    static constexpr Columns columns({"id", "happened_at", "act", "actor", "licence_id", "customer", "url", "valid_until"});
    return m_database
        .select(columns.select(u"FROM licence_history"
                               " ORDER BY id DESC LIMIT 200"_s),
                {},
                [](const Row &row) {
                    return LicenceEvent{.id = row.integer(columns["id"]),
                                        .at = row.integer(columns["happened_at"]),
                                        .action = row.text(columns["act"]),
                                        .by = row.text(columns["actor"]),
                                        .jti = row.text(columns["licence_id"]),
                                        .company = row.text(columns["customer"]),
                                        .sub = row.text(columns["url"]),
                                        .exp = row.integer(columns["valid_until"])};
                })
        .map([](std::vector<LicenceEvent> events) { return LicenceHistory{std::move(events)}; });
}

} // namespace mdash
