#include "features/dashboards/content/changelogstore.h"

#include "base/try.h"
#include "features/dashboards/content/trashstore.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/pruning.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// SQL that copies the state of objects, up to the condition on their id. @p change lists version, content number, time, author and
/// is_deletion.
QString copyToChangeLog(ContentKind kind, const QString &from, const QString &change)
{
    const ContentColumns &columns = ContentColumns::of(kind);
    return u"INSERT INTO content_change (org_id, kind, object_id, uid, folder_uid, title, note, data, created_at, created_by,"
           " is_restricted, version, seq, updated_at, updated_by, is_deletion)"
           " SELECT o.org_id, %1, o.id, o.uid, %2, %3, %4, %5, o.created_at, o.created_by, 0, %6 FROM %7 WHERE o.id "_s.arg(
               QString::number(static_cast<int>(kind)), columns.folder, columns.title, columns.note, columns.data, change, from);
}

} // namespace

const ContentColumns &ContentColumns::of(ContentKind kind)
{
    static const ContentColumns folders{u"folder"_s, u"folder o"_s, u"o.parent_uid"_s, u"o.title"_s, u"''"_s, u"o.description"_s};
    static const QString withNewest = u"dashboard o JOIN dashboard_version v ON v.dashboard_id = o.id AND v.version = o.version"_s;
    static const ContentColumns dashboards{u"dashboard"_s, withNewest, u"o.folder_uid"_s, u"o.title"_s, u"v.message"_s, u"v.data"_s};
    static const ContentColumns playlists{u"playlist"_s, u"playlist o"_s, u"''"_s, u"o.name"_s, u"o.shown_for"_s, u"o.items"_s};
    return kind == ContentKind::Folder ? folders : kind == ContentKind::Dashboard ? dashboards : playlists;
}

Result<void> ChangeLogStore::recordWritten(ContentKind kind, qint64 id)
{
    const QString sql = copyToChangeLog(kind, ContentColumns::of(kind).from, u"o.version, o.changed_seq, o.updated_at, o.updated_by, 0"_s);
    TRY(m_database.execute(sql + u"= ?"_s, {id}));
    return {};
}

Result<void> ChangeLogStore::recordDeleted(ContentKind kind, OrgId orgId, const SqlValues &ids, qint64 seq, UserId by)
{
    const ContentColumns &columns = ContentColumns::of(kind);
    TRY(writeByKeys(m_database, copyToChangeLog(kind, columns.from, u"o.version, ?, DBNOW, ?, 1"_s) + u"IN %1 ORDER BY o.id"_s, {seq, by},
                    ids));
    if (kind == ContentKind::Playlist)
        return {};
    if (kind == ContentKind::Dashboard) { // watches may still need the last five minutes of saves
        const QString recent = u"dashboard o JOIN dashboard_version v ON v.dashboard_id = o.id AND v.changed_seq IS NOT NULL"
                               " AND v.created_at > SCANNOW - 300000"_s;
        TRY(writeByKeys(m_database,
                        copyToChangeLog(kind, recent, u"v.version, v.changed_seq, v.created_at, v.created_by, 0"_s) + u"IN %1"_s, {}, ids));
    }
    return writeByKeys(m_database,
                       u"UPDATE content_change SET is_restricted = 1 WHERE kind = ? AND EXISTS (SELECT 1 FROM object_grant g"
                       " WHERE g.org_id = ? AND g.kind = ? AND g.object_id = content_change.object_id AND g.user_id = 0 AND g.team_id = 0)"
                       " AND object_id IN %1"_s,
                       {static_cast<int>(kind), orgId, columns.table}, ids);
}

Result<qint64> ChangeLogStore::prune(qint64 limit)
{
    return pruneRows(m_database, {u"content_change"_s, u"updated_at < SCANNOW - ?"_s, {TrashStore::retention}}, limit);
}

} // namespace mdash
