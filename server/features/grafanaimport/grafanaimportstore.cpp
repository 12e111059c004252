#include "features/grafanaimport/grafanaimportstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<qint64> GrafanaImportStore::firstId(const QString &sql, const SqlValues &values)
{
    return m_database.selectOne(sql, values, [](const Row &row) { return row.integer(0); }).map([](const std::optional<qint64> &id) {
        return id.value_or(0);
    });
}

/// An import without a record of its progress counts as completed.
Result<bool> GrafanaImportStore::hasCompletedImport()
{
    return firstId(u"SELECT COUNT(*) FROM org_origin WHERE origin = 'completed'"
                   " OR NOT EXISTS (SELECT 1 FROM org_origin WHERE origin = 'started')"_s,
                   {})
        .map(anyRow);
}

Result<void> GrafanaImportStore::recordStart()
{
    TRY(m_database.execute(u"INSERT INTO org_origin (origin, org_id) VALUES ('started', 0) {ifabsent origin}"_s));
    return {};
}

Result<void> GrafanaImportStore::recordCompletion()
{
    return m_database.executePublishing({grafanaImportTopic, {}},
                                        u"INSERT INTO org_origin (origin, org_id) VALUES ('completed', 0) {ifabsent origin}"_s, {});
}

Result<std::vector<ImportRecord>> GrafanaImportStore::records(const QString &origin)
{
    static constexpr Columns columns({"org_id", "kind", "record_key", "name", "local_key", "theirs", "ours"});
    return m_database.select(columns.select(u"FROM import_record WHERE origin = ?"_s), {origin}, [](const Row &row) {
        return ImportRecord{{row.id<OrgId>(columns["org_id"]), row.text(columns["kind"]), row.text(columns["record_key"])},
                            row.text(columns["name"]),
                            row.text(columns["local_key"]),
                            row.text(columns["theirs"]),
                            row.text(columns["ours"])};
    });
}

Result<void> GrafanaImportStore::putRecords(const QString &origin, const std::vector<ImportRecord> &records)
{
    std::vector<ColumnValues> rows;
    rows.reserve(records.size());
    for (const ImportRecord &each : records) {
        rows.push_back({{"org_id", each.id.orgId},
                        {"origin", origin},
                        {"kind", each.id.kind},
                        {"record_key", each.id.key},
                        {"name", each.name},
                        {"local_key", each.localKey},
                        {"theirs", each.theirs},
                        {"ours", each.ours}});
    }
    return writeRows(m_database, u"import_record"_s, {.keyColumns = 4, .updatesExisting = true}, rows);
}

Result<void> GrafanaImportStore::insertVersion(DashboardId dashboard, const ImportedVersion &version)
{
    const ColumnValues row{
        {"dashboard_id", dashboard},  {"version", version.version},           {"parent_version", version.version - 1},
        {"restored_from", 0},         {"created_at", version.createdAt},      {"created_by", version.createdBy},
        {"message", version.message}, {"data", SqlValue::text(version.json)}, {"changed_seq", 0},
    };
    TRY(m_database.execute(row.insertInto(u"dashboard_version"_s), row.values()));
    return {};
}

Result<OrgId> GrafanaImportStore::organisationOf(const QString &origin)
{
    return firstId(u"SELECT org_id FROM org_origin WHERE origin = ?"_s, {origin}).map([](qint64 id) { return OrgId{id}; });
}

Result<UserId> GrafanaImportStore::userWithUid(const QString &uid)
{
    return firstId(u"SELECT id FROM user_account WHERE uid = ?"_s, {uid}).map([](qint64 id) { return UserId{id}; });
}

Result<UserId> GrafanaImportStore::userNamed(const QString &name)
{
    return firstId(u"SELECT user_id FROM user_identifier WHERE name = ? AND replaced_name IS NULL"_s, {name.toLower()}).map([](qint64 id) {
        return UserId{id};
    });
}

Result<bool> GrafanaImportStore::hasTeamNamed(OrgId orgId, const QString &name)
{
    return firstId(u"SELECT id FROM team WHERE org_id = ? AND name = ?"_s, {orgId, name}).map(anyRow);
}

Result<bool> GrafanaImportStore::hasTokenNamed(OrgId orgId, const QString &name)
{
    return firstId(u"SELECT id FROM api_token WHERE org_id = ? AND name = ?"_s, {orgId, name}).map(anyRow);
}

/// Some deleted organisations have no row in deleted_org, and only the audit log names them.
Result<std::set<OrgId>> GrafanaImportStore::usedOrganisationIds()
{
    std::set<OrgId> ids;
    TRY(m_database.forEach(u"SELECT id FROM org UNION SELECT id FROM deleted_org UNION SELECT org_id FROM audit_event WHERE status < 400"_s,
                           {}, [&](const Row &row) { ids.insert(row.id<OrgId>(0)); }));
    return ids;
}

Result<void> GrafanaImportStore::insertOrganisation(OrgId orgId, const QString &name)
{
    if (m_database.dialect().kind() == DatabaseKind::Postgres) // the other databases advance their counters themselves
        TRY(firstId(u"SELECT setval(s, ?) FROM pg_get_serial_sequence('org', 'id') s WHERE COALESCE(pg_sequence_last_value(s), 0) < ?"_s,
                    {orgId, orgId}));
    TRY(m_database.execute(u"INSERT INTO org (id, name, address1, address2, city, zip_code, state, country, created_at, updated_at)"
                           " {ownid} VALUES (?, ?, '', '', '', '', '', '', DBNOW, DBNOW)"_s,
                           {orgId, name}));
    return {};
}

Result<void> GrafanaImportStore::adoptOrganisation(OrgId orgId, bool isNew, const QString &name, const QString &origin)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        if (isNew)
            TRY(insertOrganisation(orgId, name));
        else
            TRY(m_database.execute(u"UPDATE org SET name = ?, updated_at = DBNOW WHERE id = ?"_s, {name, orgId}));
        TRY(m_database.execute(u"INSERT INTO org_origin (origin, org_id) VALUES (?, ?)"_s, {origin, orgId}));
        return NamesStore(m_database, nullptr).recordChange();
    });
}

Result<UserId> GrafanaImportStore::insertAccount(const User &user, const QString &passwordHash, const std::map<OrgId, OrgRole> &roles)
{
    const auto id = TRY(UsersStore(m_database).insertRows({{user.login, user.email, user.name}, {}, {}, OrgRole::None, user.isAdmin}));
    auto done = m_database.execute(
        u"UPDATE user_account SET uid = ?, password_hash = NULLIF(?, ''), org_id = ?, is_disabled = ?, is_service_account = ? WHERE id = ?"_s,
        {user.uid, passwordHash, user.orgId, user.isDisabled, user.isServiceAccount, id});
    for (auto each = roles.begin(); done && each != roles.end(); ++each) {
        done = m_database.execute(u"INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (?, ?, ?, DBNOW, DBNOW)"_s,
                                  {each->first, id, roleName(each->second)});
    }
    return done.map([&](qint64) { return id; });
}

Result<TeamId> GrafanaImportStore::insertTeam(const Team &team, const std::map<UserId, TeamPermission> &members)
{
    return m_database.transact([&](Transaction &) {
        const auto id =
            m_database.insert(u"INSERT INTO team (uid, org_id, name, email, created_at, updated_at) VALUES (?, ?, ?, ?, DBNOW, DBNOW)"_s,
                              {team.uid, team.orgId, team.name, team.email});
        auto done = id;
        for (auto each = members.begin(); done && each != members.end(); ++each) {
            done = m_database.execute(
                u"INSERT INTO team_member (org_id, team_id, user_id, permission, created_at) VALUES (?, ?, ?, ?, DBNOW)"_s,
                {team.orgId, *id, each->first, static_cast<int>(each->second)});
        }
        return done.and_then([&](qint64) { return NamesStore(m_database, nullptr).recordChange(); }).map([&] { return TeamId{*id}; });
    });
}

} // namespace mdash
