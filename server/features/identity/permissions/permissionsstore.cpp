#include "features/identity/permissions/permissionsstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

#include <set>
#include <tuple>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables permissionTables{{u"object_grant"_s, Copied::AfterEvents}};

namespace {

QString kindText(SecuredObject::Kind kind)
{
    switch (kind) {
    case SecuredObject::Kind::Folder: return u"folder"_s;
    case SecuredObject::Kind::Dashboard: return u"dashboard"_s;
    case SecuredObject::Kind::ServiceAccount: return u"account"_s;
    }
    return {};
}

QString inheritedKindText(SecuredObject::Kind kind)
{
    return kind == SecuredObject::Kind::Folder ? u"ex-folder"_s : u"ex-board"_s;
}

SecuredObject::Kind kindOf(const QString &text)
{
    return text == "folder"_L1 ? SecuredObject::Kind::Folder
        : text == "account"_L1 ? SecuredObject::Kind::ServiceAccount
                               : SecuredObject::Kind::Dashboard;
}

/// A condition for the object and the folders that hold it; appends its values to @p values. The first list is for the index.
QString onTheWayTo(const SecuredObject &object, SqlValues &values)
{
    values.emplace_back(object.id);
    values.insert(values.end(), object.folders.begin(), object.folders.end());
    values.emplace_back(kindText(object.kind));
    if (object.folders.empty())
        return u"g.object_id = ? AND g.kind = ?"_s;
    values.emplace_back(object.id);
    values.insert(values.end(), object.folders.begin(), object.folders.end());
    return u"g.object_id IN (?, %1) AND ((g.kind = ? AND g.object_id = ?) OR (g.kind = 'folder' AND g.object_id IN (%1)))"_s.arg(
        QStringList(std::ssize(object.folders), u"?"_s).join(u','));
}

const QString applied = u"SELECT g.kind, g.object_id, g.role, g.granted FROM object_grant g"
                        " LEFT JOIN team_member t ON t.team_id = g.team_id AND t.user_id = ?"
                        " WHERE g.org_id = ? AND (g.role <> '' OR g.user_id = ? OR t.user_id IS NOT NULL)"_s;

/// Nobody has this id, so a caller without user matches no user's and no team's row.
qint64 idOrNobody(UserId userId)
{
    return userId.isSet() ? userId.value : -1;
}

/// A range of one index each, for roles, himself and his teams: an OR would read the grants of everybody.
const QString grantsOfCaller = u"%1 role IN ('Viewer', 'Editor', 'Admin') UNION ALL %1 user_id = ? AND team_id = 0"
                               " UNION ALL %1 team_id IN (SELECT m.team_id FROM team_member m WHERE m.user_id = ?)"_s.arg(
                                   u"SELECT kind, object_id, role, granted FROM object_grant WHERE org_id = ? AND"_s);

SqlValues valuesOfCaller(OrgId orgId, UserId userId)
{
    return {orgId, orgId, idOrNobody(userId), orgId, idOrNobody(userId)};
}

AppliedGrant readApplied(const Row &row)
{
    return {kindOf(row.text(0)), row.integer(1), parseRole(row.text(2)).value_or(OrgRole::None),
            rightOfNumber(row.integer(3)).value_or(Right::None)};
}

const QString namedGrants = u"SELECT g.id, g.kind, g.object_id, g.user_id, g.team_id, g.role, g.granted, g.created_at, g.updated_at,"
                            " u.login, u.email, t.name, t.email, u.is_service_account, u.uid, t.uid, u.name FROM object_grant g"
                            " LEFT JOIN user_account u ON u.id = g.user_id LEFT JOIN team t ON t.id = g.team_id"
                            " WHERE g.org_id = ? AND g.kind = ? AND g.object_id IN %1"_s;

ObjectGrant readNamedGrant(const Row &row)
{
    return {.id = row.integer(0),
            .grantee = {row.id<UserId>(3), row.id<TeamId>(4), parseRole(row.text(5)).value_or(OrgRole::None)},
            .right = rightOfNumber(row.integer(6)).value_or(Right::None),
            .holderKind = kindOf(row.text(1)),
            .holderId = row.integer(2),
            .userLogin = row.text(9),
            .userEmail = row.text(10),
            .isServiceAccount = row.truth(13),
            .teamName = row.text(11),
            .teamEmail = row.text(12),
            .createdAt = row.integer(7),
            .updatedAt = row.integer(8),
            .userUid = row.text(14),
            .teamUid = row.text(15),
            .userName = row.text(16)};
}

QString roleText(OrgRole role)
{
    return role == OrgRole::None ? u""_s : roleName(role);
}

const QString negateGrants = u"UPDATE object_grant SET granted = -granted WHERE org_id = ? AND kind = ? AND "_s;

/// Tells the nodes which object's grants have changed.
const QString topic = u"permission"_s;

QString payloadOf(SecuredObject::Kind kind, qint64 id)
{
    return kindText(kind) + u' ' + QString::number(id);
}

/// Until the transaction ends nobody else changes grants of the organisation: two who give the same right would meet in the
/// unique index.
Result<void> lockGrants(Database &database, OrgId orgId)
{
    return database.forEach(u"SELECT id FROM org WHERE id = ? {forupdate}"_s, {orgId}, [](const Row &) {});
}

} // namespace

Result<std::vector<AppliedGrant>> PermissionsStore::appliedTo(OrgId orgId, UserId userId, const SecuredObject &object)
{
    SqlValues values{idOrNobody(userId), orgId, idOrNobody(userId)};
    const QString condition = onTheWayTo(object, values);
    return m_database.select(applied + u" AND "_s + condition, values, readApplied);
}

Result<std::vector<AppliedGrant>> PermissionsStore::appliedTo(OrgId orgId, UserId userId)
{
    return m_database.select(grantsOfCaller, valuesOfCaller(orgId, userId), readApplied);
}

Result<Reach> PermissionsStore::reachOf(OrgId orgId, UserId userId, OrgRole role)
{
    const qint64 user = idOrNobody(userId);
    const auto grants = m_database.select(u"SELECT kind, 0, role, MAX(granted) FROM (%1) AS his GROUP BY kind, role"_s.arg(grantsOfCaller),
                                          valuesOfCaller(orgId, userId), readApplied);
    if (!grants)
        return tl::unexpected(grants.error());
    Reach reach;
    for (const AppliedGrant &grant : *grants) {
        Right &highest = grant.kind == SecuredObject::Kind::ServiceAccount ? reach.onAccounts : reach.highest;
        if (grant.role <= role)
            highest = std::max(highest, grant.right);
    }
    const auto inTeam = m_database.selectOne(
        u"SELECT COUNT(*), COALESCE(MAX(permission), 0) FROM team_member WHERE user_id = ? AND org_id = ?"_s, {user, orgId},
        [](const Row &row) { return std::pair(row.integer(0) > 0, row.integer(1) >= 4); });
    if (!inTeam)
        return tl::unexpected(inTeam.error());
    std::tie(reach.inTeam, reach.administratesTeam) = inTeam->value_or(std::pair(false, false));
    return reach;
}

Result<std::vector<ObjectGrant>> PermissionsStore::grantsOn(OrgId orgId, const SecuredObject &object)
{
    return grantsOnEach(orgId, {&object, 1}).map([](std::vector<std::vector<ObjectGrant>> each) { return std::move(each.front()); });
}

Result<std::vector<std::vector<ObjectGrant>>> PermissionsStore::grantsOnEach(OrgId orgId, std::span<const SecuredObject> objects)
{
    std::map<SecuredObject::Kind, std::set<qint64>> holders;
    for (const SecuredObject &object : objects) {
        holders[object.kind].insert(object.id);
        for (const FolderId folder : object.folders)
            holders[SecuredObject::Kind::Folder].insert(folder.value);
    }
    std::map<std::pair<SecuredObject::Kind, qint64>, std::vector<ObjectGrant>> held;
    for (const auto &[kind, ids] : holders) {
        TRY(selectByKeys(m_database, namedGrants, {orgId, kindText(kind)}, keysOf(ids), [&](const Row &row) {
            ObjectGrant grant = readNamedGrant(row);
            held[{grant.holderKind, grant.holderId}].push_back(std::move(grant));
        }));
    }
    std::vector<std::vector<ObjectGrant>> all;
    for (const SecuredObject &object : objects) {
        std::vector<ObjectGrant> &grants = all.emplace_back(held[{object.kind, object.id}]);
        for (const FolderId folder : object.folders) {
            for (const ObjectGrant &grant : held[{SecuredObject::Kind::Folder, folder.value}])
                grants.emplace_back(grant).isInherited = true;
        }
        std::ranges::sort(grants, {}, [](const ObjectGrant &grant) { return std::pair(grant.isInherited, grant.id); });
    }
    return all;
}

Result<std::vector<ObjectGrant>> PermissionsStore::ownGrants(OrgId orgId, SecuredObject::Kind kind, qint64 id)
{
    return m_database.select(
        u"SELECT id, user_id, team_id, role, granted FROM object_grant WHERE org_id = ? AND kind = ? AND object_id = ?"_s,
        {orgId, kindText(kind), id}, [&](const Row &row) {
            return ObjectGrant{row.integer(0), {row.id<UserId>(1), row.id<TeamId>(2), parseRole(row.text(3)).value_or(OrgRole::None)},
                               rightOfNumber(row.integer(4)).value_or(Right::None), false, kind, id};
        });
}

Result<void> PermissionsStore::insert(OrgId orgId, SecuredObject::Kind kind, qint64 id, const Grantee &grantee, Right right)
{
    return m_database
        .insert(u"INSERT INTO object_grant (org_id, kind, object_id, user_id, team_id, role, granted, created_at, updated_at)"
                " VALUES (?, ?, ?, ?, ?, ?, ?, DBNOW, DBNOW)"_s,
                {orgId, kindText(kind), id, grantee.userId, grantee.teamId, roleText(grantee.role), static_cast<int>(right)})
        .map([](qint64) {});
}

Result<void> PermissionsStore::change(OrgId orgId, SecuredObject::Kind kind, qint64 id,
                                      const std::vector<std::pair<Grantee, std::optional<Right>>> &changes)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(topic, payloadOf(kind, id));
        if (auto locked = lockGrants(m_database, orgId); !locked)
            return locked;
        for (const auto &[grantee, right] : changes) {
            if (auto done = changeOne(orgId, kind, id, grantee, right); !done)
                return done;
        }
        return {};
    });
}

Result<void> PermissionsStore::changeOne(OrgId orgId, SecuredObject::Kind kind, qint64 id, const Grantee &grantee, std::optional<Right> right)
{
    const QString place = u" WHERE org_id = ? AND kind = ? AND object_id = ? AND user_id = ? AND team_id = ? AND role = ?"_s;
    const QString kindName = kindText(kind), role = roleText(grantee.role);
    if (!right)
        return m_database.execute(u"DELETE FROM object_grant"_s + place, {orgId, kindName, id, grantee.userId, grantee.teamId, role}).map([](qint64) {});
    const auto changed = m_database.execute(u"UPDATE object_grant SET granted = ?, updated_at = DBNOW"_s + place,
                                            {static_cast<int>(*right), orgId, kindName, id, grantee.userId, grantee.teamId, role});
    if (!changed)
        return tl::unexpected(changed.error());
    return *changed > 0 ? Result<void>() : insert(orgId, kind, id, grantee, *right);
}

Result<void> PermissionsStore::removeAll(OrgId orgId, SecuredObject::Kind kind, qint64 id)
{
    return m_database
        .execute(u"DELETE FROM object_grant WHERE org_id = ? AND kind = ? AND object_id = ?"_s, {orgId, kindText(kind), id})
        .map([](qint64) {});
}

Result<void> PermissionsStore::forgetInherited(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids)
{
    return writeByKeys(m_database, u"DELETE FROM object_grant WHERE org_id = ? AND kind = ? AND object_id IN %1"_s,
                       {orgId, inheritedKindText(kind)}, ids);
}

Result<void> PermissionsStore::suspend(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids, const Inherited &inherited)
{
    TRY(forgetInherited(orgId, kind, ids)); // some may be left from an earlier deletion
    std::vector<ColumnValues> rows;
    for (const auto &[id, rights] : inherited) {
        for (const auto &[grantee, right] : rights) {
            rows.push_back({
                {"org_id", orgId},
                {"kind", inheritedKindText(kind)},
                {"object_id", id},
                {"user_id", grantee.userId},
                {"team_id", grantee.teamId},
                {"role", SqlExpression("''")},
                {"granted", -static_cast<int>(right)},
                {"created_at", SqlExpression("DBNOW")},
                {"updated_at", SqlExpression("DBNOW")},
            });
        }
    }
    TRY(insertRows(m_database, u"object_grant"_s, rows));
    return writeByKeys(m_database, negateGrants + u"granted > 0 AND object_id IN %1"_s, {orgId, kindText(kind)}, ids);
}

Result<PermissionsStore::Inherited> PermissionsStore::resume(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids)
{
    TRY(writeByKeys(m_database, negateGrants + u"granted < 0 AND object_id IN %1"_s, {orgId, kindText(kind)}, ids));
    Inherited noted;
    const auto read = [&](const Row &row) {
        noted[row.integer(0)][{row.id<UserId>(1), row.id<TeamId>(2)}] = rightOfNumber(-row.integer(3)).value_or(Right::None);
    };
    TRY(selectByKeys(m_database,
                     u"SELECT object_id, user_id, team_id, granted FROM object_grant WHERE org_id = ? AND kind = ? AND object_id IN %1"_s,
                     {orgId, inheritedKindText(kind)}, ids, read));
    TRY(forgetInherited(orgId, kind, ids));
    return noted;
}

Result<void> PermissionsStore::replace(OrgId orgId, SecuredObject::Kind kind, qint64 id,
                                       const std::vector<std::pair<Grantee, Right>> &grants)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(topic, payloadOf(kind, id));
        if (auto locked = lockGrants(m_database, orgId); !locked)
            return locked;
        if (auto removed = removeAll(orgId, kind, id); !removed)
            return removed;
        for (const auto &[grantee, right] : grants) {
            if (auto inserted = insert(orgId, kind, id, grantee, right); !inserted)
                return inserted;
        }
        return {};
    });
}

Result<bool> PermissionsStore::isMember(OrgId orgId, const Grantee &grantee)
{
    const QString sql = grantee.userId.isSet() ? u"SELECT 1 FROM org_user WHERE org_id = ? AND user_id = ?"_s
                                               : u"SELECT 1 FROM team WHERE org_id = ? AND id = ?"_s;
    const qint64 id = grantee.userId.isSet() ? grantee.userId.value : grantee.teamId.value;
    return m_database.selectOne(sql, {orgId, id}, [](const Row &) { return true; }).map([](const auto &found) {
        return found.has_value();
    });
}

Result<ViewerQueries> PermissionsStore::viewerQueries(OrgId orgId)
{
    const auto read = [](const Row &row) {
        return !row.truth(0) ? ViewerQueries::Nobody : row.truth(1) ? ViewerQueries::Everyone : ViewerQueries::Tokens;
    };
    return m_database.selectOne(u"SELECT viewers_query, everyone_queries FROM org WHERE id = ?"_s, {orgId}, read)
        .map([](const std::optional<ViewerQueries> &found) { return found.value_or(ViewerQueries::Nobody); });
}

Result<void> PermissionsStore::setViewerQueries(OrgId orgId, ViewerQueries allowed)
{
    return m_database
        .execute(u"UPDATE org SET viewers_query = ?, everyone_queries = ?, updated_at = DBNOW WHERE id = ?"_s,
                 {allowed != ViewerQueries::Nobody, allowed == ViewerQueries::Everyone, orgId})
        .map([](qint64) {});
}

} // namespace mdash
