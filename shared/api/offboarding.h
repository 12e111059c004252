#pragma once

#include "api/codec/described.h"

#include <QString>

#include <vector>

namespace mdash {

/// Something that a user created, owns or receives. Never contains a token or the key of a link.
struct OffboardingItem
{
    QString id, name;
    UserText detail;
    bool isCreatorUnknown = false; // no creator was recorded, or that account was deleted, so it may be someone else's
    bool canRevoke = true, canTransfer = true;
};
template<>
inline constexpr auto members<OffboardingItem> = MemberList{member("id", &OffboardingItem::id),
                                                            member("name", &OffboardingItem::name),
                                                            member("detail", &OffboardingItem::detail),
                                                            member("isCreatorUnknown", &OffboardingItem::isCreatorUnknown),
                                                            member("canRevoke", &OffboardingItem::canRevoke),
                                                            member("canTransfer", &OffboardingItem::canTransfer)};

/// The items of one kind in one organisation. Never empty.
struct OffboardingGroup
{
    qint64 orgId = 0; // 0 for sessions
    QString orgName, kind;
    UserText label;
    UserText revocation; // a sentence that says what revoking an item does
    std::vector<OffboardingItem> items;
};
template<>
inline constexpr auto members<OffboardingGroup> = MemberList{member("orgId", &OffboardingGroup::orgId),
                                                             member("orgName", &OffboardingGroup::orgName),
                                                             member("kind", &OffboardingGroup::kind),
                                                             member("label", &OffboardingGroup::label),
                                                             member("revocation", &OffboardingGroup::revocation),
                                                             member("items", &OffboardingGroup::items)};

/// GET /api/users/:id/offboarding. Covers the caller's organisation, or all of them and the sessions for a server administrator.
struct Offboarding
{
    QString login;
    std::vector<OffboardingGroup> groups;
    UserTextList notes; // what the list leaves out
};
template<>
inline constexpr auto members<Offboarding> =
    MemberList{member("login", &Offboarding::login), member("groups", &Offboarding::groups), member("notes", &Offboarding::notes)};

/// POST /api/users/:id/offboarding/revoke and …/transfer.
struct OffboardingRequest
{
    qint64 orgId = 0; // 0 means the caller's
    QString kind, id;
    qint64 toUserId = 0; // for a transfer
    bool confirmWiderAccess = false; // without it, a transfer that may widen access fails with 409 `offboarding.widensAccess`
};
template<>
inline constexpr auto members<OffboardingRequest> =
    MemberList{sparse("orgId", &OffboardingRequest::orgId), member("kind", &OffboardingRequest::kind),
               member("id", &OffboardingRequest::id), sparse("toUserId", &OffboardingRequest::toUserId),
               sparse("confirmWiderAccess", &OffboardingRequest::confirmWiderAccess)};

} // namespace mdash
