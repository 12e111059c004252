#include "features/identity/teams/teamsservice.h"

#include "base/try.h"
#include "features/identity/people/usersstore.h"
#include "model/accessdenied.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestTeamName = 190;

const UserText &teamNotFound()
{
    static const UserText sentence = userText("teams.notFound", u"Team not found"_s);
    return sentence;
}

Result<void> checkLengths(const QString &name, const QString &email)
{
    if (name.isEmpty() || name.size() > longestTeamName)
        return fail(ErrorCode::InvalidInput, userText("orgs.invalidNameLength", u"name must have 1 to %1 characters"_s, longestTeamName));
    if (email.size() > longestTeamName)
        return fail(ErrorCode::InvalidInput, userText("teams.emailTooLong", u"email must have at most %1 characters"_s, longestTeamName));
    return {};
}

Result<void> memberFound(bool found)
{
    if (!found)
        return fail(ErrorCode::NotFound, userText("teams.memberNotFound", u"Team member not found."_s));
    return {};
}

} // namespace

Result<Team> TeamsService::existing(OrgId orgId, TeamId id, const UserText &sentence)
{
    return m_teams.find(orgId, id).and_then([&](const std::optional<Team> &team) -> Result<Team> {
        if (!team)
            return fail(ErrorCode::NotFound, sentence);
        return *team;
    });
}

Result<void> TeamsService::requireMember(const Principal &caller, TeamId id)
{
    if (caller.role == OrgRole::Admin)
        return {};
    return m_teams.permissionOf(caller.orgId, id, caller.userId).and_then([](const auto &permission) -> Result<void> {
        if (!permission)
            return tl::unexpected(accessDenied(u"teams:read"_s));
        return {};
    });
}

Result<void> TeamsService::requireAdministrator(const Principal &caller, TeamId id, const QString &action)
{
    if (const auto team = existing(caller.orgId, id, teamNotFound()); !team)
        return tl::unexpected(team.error());
    if (caller.role == OrgRole::Admin)
        return {};
    return m_teams.permissionOf(caller.orgId, id, caller.userId).and_then([&](const auto &permission) -> Result<void> {
        if (permission != TeamPermission::Administrator)
            return tl::unexpected(accessDenied(action));
        return {};
    });
}

Result<TeamId> TeamsService::idOf(OrgId orgId, const QString &idOrUid)
{
    bool isNumber = false;
    if (const TeamId id{idOrUid.toLongLong(&isNumber)}; isNumber)
        return id;
    return m_teams.findByUid(orgId, idOrUid).and_then([](const std::optional<Team> &team) -> Result<TeamId> {
        if (!team)
            return fail(ErrorCode::InvalidInput, userText("validation.invalidId", u"id is invalid"_s));
        return team->id;
    });
}

Result<Team> TeamsService::find(const Principal &caller, const QString &idOrUid)
{
    return idOf(caller.orgId, idOrUid)
        .and_then([&](TeamId id) { return existing(caller.orgId, id, teamNotFound()); })
        .and_then([&](const Team &team) { return requireMember(caller, team.id).map([&] { return team; }); });
}

Result<ListPage<Team>> TeamsService::list(const Principal &caller, TeamsStore::Filter filter)
{
    if (caller.role != OrgRole::Admin)
        filter.memberOnly = caller.userId;
    return m_teams.list(caller.orgId, filter);
}

Result<std::vector<Team>> TeamsService::teamsOf(OrgId orgId, UserId userId)
{
    TeamsStore::Filter filter;
    filter.memberOnly = userId;
    filter.limit = ListFilter().limit;
    return m_teams.list(orgId, filter).map([](ListPage<Team> found) { return std::move(found.rows); });
}

Result<Team> TeamsService::create(const Principal &caller, const QString &name, const QString &email)
{
    if (const auto good = checkLengths(name, email); !good)
        return tl::unexpected(good.error());
    auto team = m_teams.insert(caller.orgId, name, email, caller.isUser() ? caller.userId : UserId{});
    if (!team && team.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::Conflict, userText("teams.nameTaken", u"Team name taken"_s));
    return team;
}

Result<void> TeamsService::update(const Principal &caller, TeamId id, const QString &name, const QString &email)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams:write"_s); !allowed)
        return allowed;
    if (auto good = checkLengths(name, email); !good)
        return good;
    const auto changed = m_teams.update(caller.orgId, id, name, email);
    if (!changed && changed.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::InvalidInput, userText("teams.nameTaken", u"Team name taken"_s));
    return changed.map([](bool) {});
}

Result<void> TeamsService::remove(const Principal &caller, TeamId id)
{
    if (const auto team = existing(caller.orgId, id, userText("teams.deleteNotFound", u"Failed to delete Team. ID not found"_s)); !team)
        return tl::unexpected(team.error());
    if (auto allowed = requireAdministrator(caller, id, u"teams:delete"_s); !allowed)
        return allowed;
    return m_teams.remove(caller.orgId, id).map([](bool) {});
}

Result<ListPage<TeamMember>> TeamsService::members(const Principal &caller, TeamId id, const ListFilter &filter)
{
    if (const auto team = existing(caller.orgId, id, teamNotFound()); !team)
        return tl::unexpected(team.error());
    return requireMember(caller, id).and_then([&] { return m_teams.members(caller.orgId, id, filter); });
}

Result<void> TeamsService::addMember(const Principal &caller, TeamId id, UserId userId)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams.permissions:write"_s); !allowed)
        return allowed;
    const auto known = TRY(m_teams.inOrganisation(caller.orgId, {userId}));
    if (known.empty())
        return fail(ErrorCode::NotFound, userText("users.notFound", u"User not found"_s));
    const auto added = m_teams.addMember(caller.orgId, id, userId, TeamPermission::Member);
    if (!added && added.error().code == ErrorCode::Conflict)
        return fail(ErrorCode::InvalidInput, userText("teams.alreadyMember", u"User is already added to this team"_s));
    return added;
}

Result<void> TeamsService::setPermission(const Principal &caller, TeamId id, UserId userId, TeamPermission permission)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams.permissions:write"_s); !allowed)
        return allowed;
    return m_teams.setPermission(caller.orgId, id, userId, permission).and_then(memberFound);
}

Result<void> TeamsService::removeMember(const Principal &caller, TeamId id, UserId userId)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams.permissions:write"_s); !allowed)
        return allowed;
    return m_teams.removeMember(caller.orgId, id, userId).and_then(memberFound);
}

Result<void> TeamsService::changeMembers(const Principal &caller, TeamId id, const TeamsStore::MemberChanges &changes)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams.permissions:write"_s); !allowed)
        return allowed;
    const auto known = TRY(m_teams.inOrganisation(caller.orgId, keysOf(changes, [](const auto &change) { return change.first; })));
    for (const auto &[userId, permission] : changes) {
        if (permission && !known.contains(userId))
            return fail(ErrorCode::InvalidInput,
                        userText("teams.permissionUserNotInOrg",
                                 u"failed to set user permission: user %1 is not a member of this organization"_s, userId.value));
    }
    return m_teams.changeMembers(caller.orgId, id, changes);
}

Result<void> TeamsService::replaceMembers(const Principal &caller, TeamId id, const QStringList &members, const QStringList &administrators)
{
    if (auto allowed = requireAdministrator(caller, id, u"teams.permissions:write"_s); !allowed)
        return allowed;
    const QStringList names = members + administrators;
    const std::vector<UserId> users = TRY(m_users.idsOfConfirmedNames(names));
    const auto known = TRY(m_teams.inOrganisation(caller.orgId, keysOf(users)));
    std::map<UserId, TeamPermission> wanted;
    for (qsizetype i = 0; i < names.size(); ++i) {
        const UserId user = users[static_cast<std::size_t>(i)];
        if (!known.contains(user))
            return fail(ErrorCode::InvalidInput, userText("teams.userNotInOrg", u"%1 is not a member of this organization"_s, names[i]));
        wanted[user] = i < members.size() ? TeamPermission::Member : TeamPermission::Administrator;
    }
    return m_teams.replaceMembers(caller.orgId, id, {wanted.begin(), wanted.end()});
}

} // namespace mdash
