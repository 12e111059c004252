#include "features/identity/people/organisationsstore.h"

#include "base/try.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables organisationTables{
    {.name = u"org"_s, .copied = Copied::ReadOnly, .alerting = AlertingUse::Reads, .audited = {{"organisation"_L1, "id"_L1, "name"_L1}}}};

namespace {

const QString orgColumns = u"SELECT id, name, address1, address2, city, zip_code, state, country FROM org"_s;

Organisation readOrganisation(const Row &row)
{
    return {row.id<OrgId>(0), row.text(1), {row.text(2), row.text(3), row.text(4), row.text(5), row.text(6), row.text(7)}};
}

/// `prefix%` with the wildcards of @p text escaped by `!`.
QString prefixPattern(QString text)
{
    for (const QChar special : u"!%_"_s)
        text.replace(special, u"!"_s + special);
    return text + u'%';
}

/// Statements that remove what belongs to an organisation, those that need other tables first.
const QStringList contentStatements{
    u"DELETE FROM dashboard_version WHERE dashboard_id IN (SELECT id FROM dashboard WHERE org_id = ?)"_s,
    u"DELETE FROM dashboard_provisioning WHERE dashboard_id IN (SELECT id FROM dashboard WHERE org_id = ?)"_s,
    u"DELETE FROM dashboard_version WHERE dashboard_id IN (SELECT object_id FROM trash_item WHERE kind = 2 AND org_id = ?)"_s,
    u"DELETE FROM dashboard_provisioning WHERE dashboard_id IN (SELECT object_id FROM trash_item WHERE kind = 2 AND org_id = ?)"_s,
    u"DELETE FROM data_source_secret WHERE data_source_id IN (SELECT id FROM data_source WHERE org_id = ?)"_s,
    u"UPDATE alert_change SET last_no = last_no + 1 WHERE kind = 'rules' AND EXISTS (SELECT 1 FROM alert_rule WHERE org_id = ?)"_s,
    u"DELETE FROM alert_told WHERE group_id IN (SELECT group_id FROM alert_group WHERE org_id = ?)"_s,
    u"DELETE FROM alert_attempt WHERE nkey IN (SELECT nkey FROM alert_outbox WHERE org_id = ?)"_s,
    u"DELETE FROM report_attempt WHERE nkey IN (SELECT nkey FROM report_outbox WHERE org_id = ?)"_s,
    u"DELETE FROM user_account WHERE is_service_account = 1 AND id IN (SELECT user_id FROM org_user WHERE org_id = ?)"_s,
};

/// Tables with a column org_id whose rows go with the organisation.
const QStringList contentTables{
    u"dashboard"_s,
    u"folder"_s,
    u"content_change"_s,
    u"trash_item"_s,
    u"trash_rule"_s,
    u"trash_public_dashboard"_s,
    u"trash_library_element"_s,
    u"resource_metadata"_s,
    u"content_deleted"_s,
    u"content_seq"_s,
    u"data_source"_s,
    u"object_grant"_s,
    u"star"_s,
    u"preference"_s,
    u"api_token"_s,
    u"team_member"_s,
    u"team_group"_s,
    u"team"_s,
    u"data_key"_s,
    u"org_user"_s,
    u"org_origin"_s,
    u"import_record"_s,
    u"invitation"_s,
    u"quota"_s,
    u"correlation"_s,
    u"short_url"_s,
    u"query_history"_s,
    u"prunable_source"_s,
    u"provisioned_folder"_s,
    u"provisioned_entry"_s,
    u"source_choice"_s,
    u"former_source"_s,
    u"cluster_handover"_s,
    u"cluster_receiver"_s,
    u"annotation"_s,
    u"annotation_tag"_s,
    u"library_element"_s,
    u"library_connection"_s,
    u"playlist"_s,
    u"report"_s,
    u"report_outbox"_s,
    u"dashboard_snapshot"_s,
    u"public_dashboard"_s,
    u"alert_rule"_s,
    u"alert_rule_version"_s,
    u"alert_channel"_s,
    u"dashboard_alert"_s,
    u"dashboard_alert_search"_s,
    u"alert_config"_s,
    u"alert_forwarding"_s,
    u"alert_silence"_s,
    u"alert_source_reach"_s,
    u"alert_origin"_s,
    u"alert_imported"_s,
    u"alert_received"_s,
    u"alert_trial_told"_s,
    u"alert_rule_state"_s,
    u"alert_instance"_s,
    u"alert_transition"_s,
    u"alert_group"_s,
    u"alert_group_member"_s,
    u"alert_outbox"_s,
    u"alert_message_rule"_s,
};

Result<void> noteDeletedWithOrganisation(Database &database, OrgId id)
{
    const QString members = u"is_service_account = ? AND id IN (SELECT user_id FROM org_user WHERE org_id = ?)"_s;
    TRY(noteAffected(database, "user", ObjectChange::Changed, members, {false, id}));
    TRY(noteAffected(database, "service-account", ObjectChange::Deleted, members, {true, id}));
    QStringList tables = contentTables; // a second kind of a table only borrows its names
    for (const AuditedTable &place : AuditedTable::all()) {
        if (tables.removeOne(place.table))
            TRY(noteAffected(database, place.kind.data(), ObjectChange::Deleted, u"org_id = ?"_s, {id}));
    }
    return {};
}

} // namespace

Result<std::optional<Organisation>> OrganisationsStore::find(OrgId id)
{
    return m_database.selectOne(orgColumns + u" WHERE id = ?"_s, {id}, readOrganisation);
}

Result<std::optional<Organisation>> OrganisationsStore::findByName(const QString &name)
{
    return m_database.selectOne(orgColumns + u" WHERE name = ?"_s, {name}, readOrganisation);
}

Result<bool> OrganisationsStore::hasAny()
{
    return m_database.selectOne(u"SELECT id FROM org LIMIT 1"_s, {}, [](const Row &) { return true; }).map([](const auto &found) {
        return found.has_value();
    });
}

Result<std::vector<Organisation>> OrganisationsStore::list(const Filter &filter)
{
    QString sql = orgColumns + u" WHERE name LIKE ? ESCAPE '!'"_s;
    SqlValues values{prefixPattern(filter.prefix)};
    if (!filter.name.isEmpty()) {
        sql += u" AND name = ?"_s;
        values.emplace_back(filter.name);
    }
    values.emplace_back(filter.limit);
    values.emplace_back(filter.offset);
    return m_database.select(sql + u" ORDER BY id LIMIT ? OFFSET ?"_s, values, readOrganisation);
}

Result<ListPage<Organisation>> OrganisationsStore::search(const ListFilter &filter)
{
    const NamedList all{.key = u"orgs"_s,
                        .namesSql = u"SELECT id, name FROM org ORDER BY name"_s,
                        .namesValues = {},
                        .rowsSql = orgColumns + u" WHERE id"_s};
    return m_names.page<Organisation>(all, filter, readOrganisation);
}

Result<OrgId> OrganisationsStore::insertRow(const QString &name)
{
    // Settings and provisioning files expect the first organisation to have the id 1, but Galera's counters start at any offset.
    const bool mayUseCounter = TRY(m_database.dialect().kind() == DatabaseKind::Mysql ? hasAny() : Result<bool>(true));
    if (!mayUseCounter) {
        TRY(m_database.execute(u"INSERT INTO org (id, name, address1, address2, city, zip_code, state, country, created_at, updated_at)"
                               " VALUES (1, ?, '', '', '', '', '', '', DBNOW, DBNOW)"_s,
                               {name}));
        return OrgId{1};
    }
    return m_database
        .insert(u"INSERT INTO org (name, address1, address2, city, zip_code, state, country, created_at, updated_at)"
                " VALUES (?, '', '', '', '', '', '', DBNOW, DBNOW)"_s,
                {name})
        .map([](qint64 id) { return OrgId{id}; });
}

Result<OrgId> OrganisationsStore::insert(const QString &name, UserId administrator)
{
    return m_database.transact([&](Transaction &) -> Result<OrgId> {
        const auto id = insertRow(name);
        if (!id)
            return id;
        const auto noted = [&] { return m_names.recordChange().map([&] { return *id; }); };
        if (!administrator.isSet())
            return noted();
        const auto member = m_database.execute(
            u"INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (?, ?, ?, DBNOW, DBNOW)"_s,
            {*id, administrator, roleName(OrgRole::Admin)});
        if (!member)
            return tl::unexpected(member.error());
        return noted();
    });
}

Result<bool> OrganisationsStore::rename(OrgId id, const QString &name)
{
    return m_database.transact([&](Transaction &) {
        return m_database.execute(u"UPDATE org SET name = ?, updated_at = DBNOW WHERE id = ?"_s, {name, id}).and_then([this](qint64 rows) {
            return m_names.recordChange().map([rows] { return rows > 0; });
        });
    });
}

Result<bool> OrganisationsStore::setAddress(OrgId id, const Address &address)
{
    return m_database
        .execute(u"UPDATE org SET address1 = ?, address2 = ?, city = ?, zip_code = ?, state = ?, country = ?, updated_at = DBNOW"
                 " WHERE id = ?"_s,
                 {address.address1, address.address2, address.city, address.zipCode, address.state, address.country, id})
        .map([](qint64 rows) { return rows > 0; });
}

Result<bool> OrganisationsStore::remove(OrgId id)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const auto gone = m_database.execute(u"DELETE FROM org WHERE id = ?"_s, {id});
        if (!gone)
            return tl::unexpected(gone.error());
        if (*gone == 0)
            return false;
        TRY(m_database.execute(u"INSERT INTO deleted_org (id) VALUES (?)"_s, {id}));
        TRY(noteDeletedWithOrganisation(m_database, id));
        if (const auto done = removeContent(id); !done)
            return tl::unexpected(done.error());
        const auto moved = m_database.execute(
            u"UPDATE user_account SET org_id = COALESCE((SELECT MIN(m.org_id) FROM org_user m WHERE m.user_id = user_account.id), 0)"
            " WHERE org_id = ?"_s,
            {id});
        if (!moved)
            return tl::unexpected(moved.error());
        transaction.publish(u"org"_s, QString::number(id.value));
        return m_names.recordChange().map([] { return true; });
    });
}

Result<void> OrganisationsStore::removeContent(OrgId id)
{
    QStringList statements = contentStatements;
    for (const QString &table : contentTables)
        statements += u"DELETE FROM %1 WHERE org_id = ?"_s.arg(table);
    for (const QString &statement : statements) {
        if (const auto done = m_database.execute(statement, {id}); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

} // namespace mdash
