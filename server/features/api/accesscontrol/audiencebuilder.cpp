#include "features/api/accesscontrol/audiencebuilder.h"

#include "base/csvtext.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

UserText rightText(Right right)
{
    return right == Right::Admin  ? userText("audience.rightAdmin", u"Admin"_s)
           : right == Right::Edit ? userText("audience.rightEdit", u"Edit"_s)
                                  : userText("audience.rightView", u"View"_s);
}

UserText grantedRoleText(OrgRole role)
{
    return role == OrgRole::Editor   ? userText("audience.roleEditor", u"Editor"_s)
           : role == OrgRole::Viewer ? userText("audience.roleViewer", u"Viewer"_s)
                                     : UserText(roleName(role));
}

} // namespace

AudienceBuilder::AudienceBuilder(SecuredObject object, const std::vector<TeamRoster> &teams) : m_object(std::move(object))
{
    for (const TeamRoster &team : teams) {
        m_teamNames.insert(team.teamId, team.name);
        for (const qint64 userId : team.userIds)
            m_teamsByUser[userId].append(TeamId{team.teamId});
    }
    m_granted[{.role = OrgRole::Admin}].reasons.push_back(indexOf(userText("audience.orgAdmin", u"Admin of the organisation"_s)));
}

qint64 AudienceBuilder::indexOf(const UserText &reason)
{
    if (!m_reasonIndexes.contains(reason)) {
        m_reasonIndexes.insert(reason, m_audience.reasons.size());
        m_audience.reasons.append(reason);
    }
    return m_reasonIndexes.value(reason);
}

UserText AudienceBuilder::nameOf(const Grantee &grantee) const
{
    if (grantee.teamId.isSet())
        return userText("audience.team", u"the team \"%1\""_s, m_teamNames.value(grantee.teamId.value));
    return grantee.userId.isSet() ? userText("audience.account", u"this account"_s)
                                  : userText("audience.role", u"the role %1"_s, grantedRoleText(grantee.role));
}

void AudienceBuilder::addGrant(const ObjectGrant &grant)
{
    m_granted[grant.grantee].grants.push_back({grant.holderKind, grant.holderId, grant.grantee.role, grant.right});
}

void AudienceBuilder::addReason(const ObjectGrant &grant, const QString &title, qint64 others)
{
    if (grant.grantee.teamId.isSet() && !m_teamNames.contains(grant.grantee.teamId.value))
        return; // the team has no members
    UserText place = grant.holderKind == SecuredObject::Kind::Folder ? userText("audience.folder", u"the folder \"%1\""_s, title)
                                                                     : userText("audience.dashboard", u"the dashboard \"%1\""_s, title);
    if (others > 0)
        place = userText("audience.andMore", u"%1 and %2 more"_s, place, others);
    const UserText reason =
        grant.id == 0
            ? userText("audience.default", u"%1 on %2, the default for %3"_s, rightText(grant.right), place, nameOf(grant.grantee))
            : userText("audience.granted", u"%1 on %2, granted to %3"_s, rightText(grant.right), place, nameOf(grant.grantee));
    m_granted[grant.grantee].reasons.push_back(indexOf(reason));
}

void AudienceBuilder::addContentGrant(const ObjectGrant &grant, const QString &title, qint64 others)
{
    addGrant(grant);
    addReason(grant, title, others);
    // Subfolders on the way are left out, because their grants are added separately.
    SecuredObject content{grant.holderKind, grant.holderId, m_object.folders};
    content.folders.push_back(FolderId{m_object.id});
    m_granted[grant.grantee].contents.push_back(std::move(content));
}

std::vector<Grantee> AudienceBuilder::granteesOf(const PossibleCaller &caller) const
{
    std::vector<Grantee> grantees{{.role = OrgRole::Admin}, {.role = OrgRole::Editor}, {.role = OrgRole::Viewer}};
    if (caller.userId.isSet())
        grantees.push_back({.userId = caller.userId});
    for (const TeamId team : m_teamsByUser.value(caller.userId.value))
        grantees.push_back({.teamId = team});
    return grantees;
}

CallerRights AudienceBuilder::rightsOf(const PossibleCaller &caller) const
{
    std::vector<AppliedGrant> grants;
    for (const Grantee &grantee : granteesOf(caller)) {
        if (const auto found = m_granted.find(grantee); found != m_granted.end())
            std::ranges::copy(found->second.grants, std::back_inserter(grants));
    }
    return {caller.role, grants};
}

void AudienceBuilder::addCaller(PossibleCaller caller)
{
    Granted all;
    for (const Grantee &grantee : granteesOf(caller)) {
        const auto found = m_granted.find(grantee);
        if (found == m_granted.end())
            continue;
        std::ranges::copy(found->second.contents, std::back_inserter(all.contents));
        if (grantee.role <= caller.role)
            std::ranges::copy(found->second.reasons, std::back_inserter(all.reasons));
    }
    const CallerRights rights = rightsOf(caller);
    const auto isVisible = [&](const SecuredObject &object) { return rights.allows(object, Right::View); };
    if (!isVisible(m_object) && std::ranges::none_of(all.contents, isVisible))
        return;
    caller.shown.permission = rightName(rights.on(m_object));
    caller.shown.reasons = std::move(all.reasons);
    m_audience.entries.push_back(std::move(caller.shown));
}

void AudienceBuilder::addShares(DashboardShares shares)
{
    for (auto &[entry, reason] : shares.entries) {
        entry.permission = rightName(m_object.kind == SecuredObject::Kind::Dashboard ? Right::View : Right::None);
        entry.reasons = {indexOf(reason)};
        m_audience.entries.push_back(std::move(entry));
    }
    m_audience.notes.append(shares.notes);
}

std::string audienceCsv(const Audience &audience)
{
    std::string text = "\xEF\xBB\xBFkind,permission,name,fullName,reasons\r\n";
    for (const AudienceMember &entry : audience.entries) {
        QStringList reasons;
        for (const qint64 index : entry.reasons)
            reasons.append(audience.reasons.at(index));
        const QString permission = entry.permission.isEmpty() ? u"Contents only"_s : entry.permission;
        text += csvRowText({entry.kind, permission, entry.name, entry.fullName, reasons.join(u" | "_s)}, 2).toStdString();
    }
    for (const UserText &note : audience.notes)
        text += csvRowText({u"note"_s, {}, {}, {}, note}, 2).toStdString();
    return text;
}

} // namespace mdash
