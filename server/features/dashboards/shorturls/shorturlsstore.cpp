#include "features/dashboards/shorturls/shorturlsstore.h"

#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables shortUrlTables{{.name = u"short_url"_s, .copied = Copied::ReadOnly, .unhashed = {u"path"_s, u"used_at"_s}}};

Result<void> ShortUrlsStore::insert(OrgId orgId, const QString &uid, const QString &path, UserId creator)
{
    return m_database
        .insert(u"INSERT INTO short_url (org_id, uid, path, created_by, created_at, used_at) VALUES (?, ?, ?, ?, DBNOW, 0)"_s,
                {orgId, uid, path, creator})
        .map([](qint64) {});
}

Result<std::optional<QString>> ShortUrlsStore::follow(OrgId orgId, const QString &uid)
{
    const auto found = m_database.selectOne(u"SELECT path, used_at FROM short_url WHERE org_id = ? AND uid = ?"_s, {orgId, uid},
                                            [](const Row &row) { return std::pair(row.text(0), row.integer(1)); });
    if (!found)
        return tl::unexpected(found.error());
    if (!*found)
        return std::nullopt;
    const auto &[path, usedAt] = **found;
    if (usedAt == 0) // the link must also work on the local copy, and while the database accepts no writes
        static_cast<void>(m_database.execute(u"UPDATE short_url SET used_at = DBNOW WHERE org_id = ? AND uid = ?"_s, {orgId, uid}));
    return path;
}

Result<qint64> ShortUrlsStore::removeUnused(qint64 most)
{
    const qint64 age = std::chrono::milliseconds(unusedKeptFor).count();
    return pruneRows(m_database, {u"short_url"_s, u"used_at = 0 AND created_at < SCANNOW - ?"_s, {age}}, most);
}

} // namespace mdash
