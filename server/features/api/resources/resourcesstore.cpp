#include "features/api/resources/resourcesstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables resourceTables{{u"resource_metadata"_s, Copied::AfterEvents}};

namespace {

ResourceLabels storedResourceLabels(const std::string &json)
{
    ResourceLabels labels;
    if (json.empty())
        return labels;
    if (const auto document = JsonDocument::parse(json)) {
        for (const auto &[key, value] : document->root().members())
            labels.insert(QString::fromStdString(std::string(key)), value.text());
    }
    return labels;
}

constexpr Columns resourceColumns({"s.origin",
                                   "s.id",
                                   "s.uid",
                                   "s.folder_uid",
                                   "s.title",
                                   "s.version",
                                   "s.seq",
                                   "s.created_at",
                                   "s.created_by",
                                   "s.updated_at",
                                   "s.updated_by",
                                   "s.is_restricted",
                                   "s.note",
                                   "s.data",
                                   "m.labels",
                                   "m.annotations",
                                   {"revision", "COALESCE(m.revision, 0)"},
                                   {"creator_uid", "cu.uid"},
                                   {"creator_is_service", "cu.is_service_account"},
                                   {"updater_uid", "uu.uid"},
                                   {"updater_is_service", "uu.is_service_account"},
                                   "p.provider",
                                   "p.external_id",
                                   "p.allows_changes"});

Resource readResourceRow(const Row &row)
{
    const auto author = [&](int uid, int isServiceAccount) {
        return row.isNull(uid) ? QString() : (row.truth(isServiceAccount) ? u"service-account:"_s : u"user:"_s) + row.text(uid);
    };
    return {.source = static_cast<Resource::Source>(row.integer(resourceColumns["origin"])),
            .id = row.integer(resourceColumns["id"]),
            .name = row.text(resourceColumns["uid"]),
            .folder = row.text(resourceColumns["folder_uid"]),
            .title = row.text(resourceColumns["title"]),
            .generation = row.integer(resourceColumns["version"]),
            .seq = row.integer(resourceColumns["seq"]),
            .createdAt = row.integer(resourceColumns["created_at"]),
            .updatedAt = row.integer(resourceColumns["updated_at"]),
            .updatedById = row.id<UserId>(resourceColumns["updated_by"]),
            .createdBy = author(resourceColumns["creator_uid"], resourceColumns["creator_is_service"]),
            .updatedBy = author(resourceColumns["updater_uid"], resourceColumns["updater_is_service"]),
            .isRestricted = row.truth(resourceColumns["is_restricted"]),
            .note = row.text(resourceColumns["note"]),
            .data = row.isNull(resourceColumns["data"]) ? std::nullopt : std::optional(row.utf8(resourceColumns["data"])),
            .labels = storedResourceLabels(row.utf8(resourceColumns["labels"])),
            .annotations = storedResourceLabels(row.utf8(resourceColumns["annotations"])),
            .revision = row.integer(resourceColumns["revision"]),
            .provider = row.text(resourceColumns["provider"]),
            .file = row.text(resourceColumns["external_id"]),
            .allowsChanges = row.isNull(resourceColumns["allows_changes"]) || row.truth(resourceColumns["allows_changes"])};
}

} // namespace

// These three SELECTs return the same columns and take the organisation as their parameter.

QString ResourcesStore::present() const
{
    const ContentColumns &columns = ContentColumns::of(m_kind);
    return u"SELECT 2 AS origin, o.id, o.uid, %1 AS folder_uid, %2 AS title, o.version, o.changed_seq AS seq, o.created_at, o.created_by,"
           " o.updated_at, o.updated_by, 0 AS is_restricted, %3 AS note, %4 AS data FROM %5 WHERE o.org_id = ?"_s.arg(
               columns.folder, columns.title, columns.note, m_kind == ContentKind::Dashboard ? u"NULL"_s : columns.data, columns.from);
}

QString ResourcesStore::logged() const
{
    return u"SELECT c.is_deletion AS origin, c.object_id AS id, c.uid, c.folder_uid, c.title, c.version, c.seq, c.created_at, c.created_by,"
           " c.updated_at, c.updated_by, c.is_restricted, c.note, %1 AS data FROM content_change c WHERE c.org_id = ? AND c.kind = %2"_s
               .arg(m_kind == ContentKind::Dashboard ? u"NULL"_s : u"c.data"_s)
               .arg(static_cast<int>(m_kind));
}

QString ResourcesStore::versions() const
{
    if (m_kind != ContentKind::Dashboard)
        return logged();
    return u"SELECT 0 AS origin, o.id, o.uid, o.folder_uid, o.title, v.version, COALESCE(v.changed_seq, -v.version) AS seq, o.created_at,"
           " o.created_by, v.created_at AS updated_at, v.created_by AS updated_by, 0 AS is_restricted, v.message AS note, NULL AS data"
           " FROM dashboard o JOIN dashboard_version v ON v.dashboard_id = o.id WHERE o.org_id = ?"_s;
}

QString ResourcesStore::withMetadata(const QString &states) const
{
    return resourceColumns
        .select(u"FROM (%2) s"
                " LEFT JOIN resource_metadata m ON m.kind = %1 AND m.object_id = s.id"
                " LEFT JOIN user_account cu ON cu.id = s.created_by LEFT JOIN user_account uu ON uu.id = s.updated_by"
                " LEFT JOIN dashboard_provisioning p ON %1 = 2 AND p.dashboard_id = s.id"_s)
        .arg(static_cast<int>(m_kind))
        .arg(states);
}

Result<std::optional<Resource>> ResourcesStore::find(const QString &name)
{
    return m_database.selectOne(withMetadata(present() + u" AND o.uid = ?"_s), {m_orgId, name}, readResourceRow);
}

Result<std::optional<Resource>> ResourcesStore::findDeleted(qint64 id)
{
    return m_database.selectOne(withMetadata(logged() + u" AND c.object_id = ? AND c.is_deletion = 1"_s), {m_orgId, id}, readResourceRow);
}

ResourcesStore::Resources ResourcesStore::after(const QString &name, qint64 limit)
{
    const QString sql = withMetadata(present() + u" AND o.uid > ? ORDER BY o.uid LIMIT ?"_s) + u" ORDER BY s.uid"_s;
    return m_database.select(sql, {m_orgId, name, limit}, readResourceRow);
}

ResourcesStore::Resources ResourcesStore::history(qint64 id, qint64 belowGeneration, qint64 limit)
{
    return m_database.select(withMetadata(versions()) + u" WHERE s.id = ? AND s.version < ? ORDER BY s.version DESC LIMIT ?"_s,
                             {m_orgId, id, belowGeneration, limit}, readResourceRow);
}

Result<std::optional<Resource>> ResourcesStore::asOf(qint64 id, qint64 seq)
{
    return m_database.selectOne(withMetadata(versions()) + u" WHERE s.id = ? AND s.seq BETWEEN ? AND ? ORDER BY s.version DESC LIMIT 1"_s,
                                {m_orgId, id, std::min<qint64>(seq, 1), seq}, readResourceRow);
}

ResourcesStore::Resources ResourcesStore::trash(qint64 belowId, qint64 limit)
{
    QString deleted = logged() + u" AND c.is_deletion = 1 AND c.object_id < ?"_s;
    if (m_kind == ContentKind::Playlist)
        deleted += u" AND NOT EXISTS (SELECT 1 FROM playlist o WHERE o.org_id = c.org_id AND o.uid = c.uid)"_s;
    deleted += u" AND NOT EXISTS (SELECT 1 FROM content_change n WHERE n.org_id = c.org_id AND n.kind = c.kind"
               " AND n.uid = c.uid AND n.id > c.id AND n.is_deletion = 1) ORDER BY c.object_id DESC LIMIT ?"_s;
    return m_database.select(withMetadata(deleted) + u" ORDER BY s.id DESC"_s, {m_orgId, belowId, limit}, readResourceRow);
}

/// Uses a single statement, so that a change cannot move between tables from one read to the next. Current rows and tombstones cover the
/// changes that create no version: new labels and a new uid.
ResourcesStore::Resources ResourcesStore::changes(qint64 since, qint64 until)
{
    QString sql = present() + u" AND o.changed_seq > ? AND o.changed_seq <= ? UNION ALL "_s + logged() +
                  u" AND c.seq > ? AND c.seq <= ? UNION ALL SELECT 3, 0, uid, '', '', 0, seq, 0, 0, deleted_at, 0, 1, '', NULL"
                  " FROM content_deleted WHERE org_id = ? AND seq > ? AND seq <= ? AND kind = ?"_s;
    SqlValues values{m_orgId, since, until, m_orgId, since, until, m_orgId, since, until, static_cast<int>(m_kind)};
    if (m_kind == ContentKind::Dashboard) {
        sql += u" UNION ALL "_s + versions() + u" AND o.changed_seq > ? AND v.changed_seq > ? AND v.changed_seq <= ?"_s;
        values.insert(values.end(), {m_orgId, since, since, until});
    }
    auto rows = m_database.select(withMetadata(sql) + u" ORDER BY s.seq, s.uid, s.origin"_s, values, readResourceRow);
    const auto isSameChange = [](const Resource &a, const Resource &b) { return a.seq == b.seq && a.name == b.name; };
    if (rows)
        rows->erase(std::unique(rows->begin(), rows->end(), isSameChange), rows->end());
    return rows;
}

Result<bool> ResourcesStore::load(Resource &resource)
{
    if (resource.data)
        return true;
    resource.data = TRY(m_database.selectOne(u"SELECT data FROM dashboard_version WHERE dashboard_id = ? AND version = ? UNION ALL"
                                             " SELECT data FROM content_change WHERE kind = 2 AND object_id = ? AND version = ? LIMIT 1"_s,
                                             {resource.id, resource.generation, resource.id, resource.generation},
                                             [](const Row &row) { return row.utf8(0); }));
    return resource.data.has_value();
}

Result<void> ResourcesStore::preload(std::span<Resource> resources)
{
    constexpr qint64 maxLength = 100'000;
    std::map<qint64, Resource *> missing;
    for (Resource &each : resources) {
        if (m_kind == ContentKind::Dashboard && each.source == Resource::Source::Present)
            missing[each.id] = &each;
    }
    const QString sql = u"SELECT o.id, o.version, v.data FROM %1 WHERE LENGTH(v.data) <= ? AND o.id IN %2"_s;
    return selectByKeys(m_database, sql.arg(ContentColumns::of(ContentKind::Dashboard).from), {maxLength},
                        keysOf(missing, [](const auto &each) { return each.first; }), [&](const Row &row) {
                            if (Resource &resource = *missing.at(row.integer(0)); resource.generation == row.integer(1))
                                resource.data = row.utf8(2);
                        });
}

Result<void> ResourcesStore::putMetadata(const Resource &resource)
{
    const QString sql = m_database.dialect().upsert(u"resource_metadata"_s, {u"kind"_s, u"object_id"_s},
                                                    {u"org_id"_s, u"revision"_s, u"labels"_s, u"annotations"_s});
    TRY(m_database.execute(sql, {static_cast<int>(m_kind), resource.id, m_orgId, resource.revision,
                                 SqlValue::text(resourceLabelsJson(resource.labels)),
                                 SqlValue::text(resourceLabelsJson(resource.annotations))}));
    return {};
}

Result<void> ResourcesStore::touch(qint64 id, qint64 seq)
{
    TRY(m_database.execute(u"UPDATE %1 SET changed_seq = ? WHERE id = ?"_s.arg(ContentColumns::of(m_kind).table), {seq, id}));
    return {};
}

Result<void> ResourcesStore::setMessage(const Resource &dashboard)
{
    TRY(m_database.execute(u"UPDATE dashboard_version SET message = ? WHERE dashboard_id = ? AND version = ?"_s,
                           {dashboard.note, dashboard.id, dashboard.generation}));
    return {};
}

Result<qint64> ResourcesStore::pruneMetadata(Database &database, qint64 limit)
{
    qint64 count = 0;
    for (const ResourceGroup &group : resourceGroups()) {
        if (!group.content)
            continue;
        const QString isOrphan =
            u"kind = %1 AND NOT EXISTS (SELECT 1 FROM %2 o WHERE o.id = resource_metadata.object_id) AND"
            " NOT EXISTS (SELECT 1 FROM content_change c WHERE c.kind = %1 AND c.object_id = resource_metadata.object_id)"_s
                .arg(static_cast<int>(*group.content))
                .arg(ContentColumns::of(*group.content).table);
        auto rows = TRY(pruneRows(database, {u"resource_metadata"_s, isOrphan, {}, {u"object_id"_s}}, limit - count));
        count += rows;
    }
    return count;
}

} // namespace mdash
