#pragma once

#include "api/codec/described.h"

#include <QString>

namespace mdash {

struct OrganisationHit
{
    qint64 id = 0;
    QString name;
};

/// GET /api/orgs/search.
struct OrganisationPage
{
    qint64 totalCount = 0;
    std::vector<OrganisationHit> orgs;
};

/// GET and PUT /api/org/access.
struct OrganisationAccess
{
    bool viewersMayQuery = true;
    /// Whether service accounts, API keys and `viewers_can_edit` keep that right. If it is absent, it follows viewersMayQuery.
    std::optional<bool> tokensMayQuery{};
};

/// An entry that grants a user a permission: through a role, through a team, or directly if both are empty.
struct AccessReason
{
    QString permission;
    QString role, team;
    QString folderUid, folderTitle; // the folder that the permission is inherited from
    bool isDefault = false; // a default permission, not granted explicitly
};

/// GET /api/access-control/:resource/:id/users/:userId.
struct AccessExplanation
{
    QString login, role;
    bool isDisabled = false, isServerAdmin = false, mayQuery = false;
    QString permission; // View, Edit or Admin; empty if there is none
    std::vector<AccessReason> reasons; // strongest first
};

/// The objects of one kind that depend on another object.
struct Dependants
{
    QString kind;
    qint64 count = 0;
    std::vector<QString> titles; // the first ten; only for administrators
    UserText label{}; // of the kind
    bool blocksDeletion = false;
};

/// GET …/usage of an organisation, user, member, team, folder or dashboard. Lists what deleting it would affect.
struct DependantsReport
{
    std::vector<Dependants> uses;
};

template<>
inline constexpr auto members<OrganisationHit> = MemberList{member("id", &OrganisationHit::id), member("name", &OrganisationHit::name)};
template<>
inline constexpr auto members<OrganisationPage> =
    MemberList{member("totalCount", &OrganisationPage::totalCount), member("orgs", &OrganisationPage::orgs)};
template<>
inline constexpr auto members<OrganisationAccess> = MemberList{member("viewersMayQuery", &OrganisationAccess::viewersMayQuery),
                                                               member("tokensMayQuery", &OrganisationAccess::tokensMayQuery)};
template<>
inline constexpr auto members<AccessReason> = MemberList{member("permission", &AccessReason::permission),
                                                         sparse("role", &AccessReason::role),
                                                         sparse("team", &AccessReason::team),
                                                         sparse("folderUid", &AccessReason::folderUid),
                                                         sparse("folderTitle", &AccessReason::folderTitle),
                                                         sparse("isDefault", &AccessReason::isDefault)};
template<>
inline constexpr auto members<AccessExplanation> =
    MemberList{member("login", &AccessExplanation::login),           member("role", &AccessExplanation::role),
               member("isDisabled", &AccessExplanation::isDisabled), member("isServerAdmin", &AccessExplanation::isServerAdmin),
               member("mayQuery", &AccessExplanation::mayQuery),     member("permission", &AccessExplanation::permission),
               member("reasons", &AccessExplanation::reasons)};
template<>
inline constexpr auto members<Dependants> =
    MemberList{member("kind", &Dependants::kind), member("count", &Dependants::count), member("titles", &Dependants::titles),
               sparse("label", &Dependants::label), sparse("blocksDeletion", &Dependants::blocksDeletion)};
template<>
inline constexpr auto members<DependantsReport> = MemberList{member("uses", &DependantsReport::uses)};

} // namespace mdash
