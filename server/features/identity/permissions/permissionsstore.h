#pragma once

#include "features/identity/permissions/securedobject.h"
#include "platform/storage/database.h"

#include <map>
#include <optional>
#include <span>
#include <vector>

namespace mdash {

/// A grant that may concern one caller: his own, of a team of his, or of a role.
struct AppliedGrant
{
    SecuredObject::Kind kind;
    qint64 objectId;
    OrgRole role; // None unless the grant is for a role
    Right right;
};

/// What a caller was given anywhere in an organisation.
struct Reach
{
    Right highest = Right::None; // on any folder or dashboard, by a grant for him, a team of his or a role that he has
    Right onAccounts = Right::None; // the same, on any service account
    bool inTeam = false;
    bool administratesTeam = false;
};

/// Which of an organisation's viewers may send their own queries, although they can edit nothing.
enum class ViewerQueries {
    Nobody,
    Tokens, // service accounts and API keys, and people if `viewers_can_edit` is set
    Everyone,
};

/// Rows of object_grant.
class PermissionsStore
{
public:
    explicit PermissionsStore(Database &database) : m_database(database) {}

    /// Those on @p object and on the folders that hold it. @p userId may be 0.
    [[nodiscard]] Result<std::vector<AppliedGrant>> appliedTo(OrgId orgId, UserId userId, const SecuredObject &object);
    /// Those on every object of the organisation.
    [[nodiscard]] Result<std::vector<AppliedGrant>> appliedTo(OrgId orgId, UserId userId);
    [[nodiscard]] Result<Reach> reachOf(OrgId orgId, UserId userId, OrgRole role);

    /// Everybody's grants on @p object and on the folders that hold it, with names, own ones first.
    [[nodiscard]] Result<std::vector<ObjectGrant>> grantsOn(OrgId orgId, const SecuredObject &object);
    /// The same for each of @p objects, in their order.
    [[nodiscard]] Result<std::vector<std::vector<ObjectGrant>>> grantsOnEach(OrgId orgId, std::span<const SecuredObject> objects);
    /// The grants of one object alone, without names.
    [[nodiscard]] Result<std::vector<ObjectGrant>> ownGrants(OrgId orgId, SecuredObject::Kind kind, qint64 id);

    /// Fails with Conflict if the grantee has a row on the object.
    Result<void> insert(OrgId orgId, SecuredObject::Kind kind, qint64 id, const Grantee &grantee, Right right);
    /// Sets the right of each grantee, whether he had a row or not, or removes the row for nullopt; in order, all or none.
    Result<void> change(OrgId orgId, SecuredObject::Kind kind, qint64 id, const std::vector<std::pair<Grantee, std::optional<Right>>> &changes);
    /// As change() for one grantee, but within the caller's transaction.
    Result<void> changeOne(OrgId orgId, SecuredObject::Kind kind, qint64 id, const Grantee &grantee, std::optional<Right> right);
    Result<void> removeAll(OrgId orgId, SecuredObject::Kind kind, qint64 id);
    /// The rights of users and teams, by the id of the object.
    using Inherited = std::map<qint64, std::map<Grantee, Right>>;
    /// For @p ids that are being deleted. A suspended grant is stored negated and gives nothing, but is still deleted with its user or
    /// team. @p inherited is noted in suspended rows of the kind `ex-folder` or `ex-board`.
    Result<void> suspend(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids, const Inherited &inherited);
    /// Undoes that, and returns what was noted.
    Result<Inherited> resume(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids);
    /// The object's grants become exactly @p grants, in one transaction.
    Result<void> replace(OrgId orgId, SecuredObject::Kind kind, qint64 id, const std::vector<std::pair<Grantee, Right>> &grants);

    /// Whether the user, service account or team belongs to the organisation.
    [[nodiscard]] Result<bool> isMember(OrgId orgId, const Grantee &grantee);

    [[nodiscard]] Result<ViewerQueries> viewerQueries(OrgId orgId);
    Result<void> setViewerQueries(OrgId orgId, ViewerQueries allowed);

private:
    Result<void> forgetInherited(OrgId orgId, SecuredObject::Kind kind, const SqlValues &ids);

    Database &m_database;
};

} // namespace mdash
