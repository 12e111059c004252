#pragma once

#include "api/codec/described.h"
#include "base/usertext.h"

#include <QString>

#include <vector>

namespace mdash {

/// A person, program or link that can see a folder or dashboard. Never contains a token or the key of a link.
struct AudienceMember
{
    QString kind; // user, serviceAccount, apiKey, anonymous, publicLink, snapshot or reportRecipient; more may be added
    qint64 id = 0; // of the account, API key, snapshot or report, or of the dashboard of a public link
    QString name; // a login, an e-mail address, the anonymous role, or the name of the object
    QString fullName; // of an account
    QString permission; // on the object itself: View, Edit or Admin. Empty if only some contents of the folder are visible
    std::vector<qint64> reasons; // indexes into Audience::reasons; at least one
};
template<>
inline constexpr auto members<AudienceMember> = MemberList{member("kind", &AudienceMember::kind),
                                                           sparse("id", &AudienceMember::id),
                                                           member("name", &AudienceMember::name),
                                                           sparse("fullName", &AudienceMember::fullName),
                                                           member("permission", &AudienceMember::permission),
                                                           member("reasons", &AudienceMember::reasons)};

/// GET /api/access-control/:resource/:id/audience: who can see a dashboard, or a folder or anything in it.
struct Audience
{
    QString title;
    std::vector<AudienceMember> entries;
    UserTextList reasons; // listed once, because thousands of users can share one
    UserTextList notes; // what the list leaves out
};
template<>
inline constexpr auto members<Audience> = MemberList{member("title", &Audience::title), member("entries", &Audience::entries),
                                                     member("reasons", &Audience::reasons), member("notes", &Audience::notes)};

/// POST /api/content/move/preview. All are uids, and an empty destination is the top level.
struct ContentMove
{
    QString folderUid;
    std::vector<QString> folders{}, dashboards{};
};
template<>
inline constexpr auto members<ContentMove> = MemberList{
    member("folderUid", &ContentMove::folderUid), sparse("folders", &ContentMove::folders), sparse("dashboards", &ContentMove::dashboards)};

/// Users, service accounts, API keys and the anonymous role.
struct AffectedCallers
{
    qint64 count = 0;
    std::vector<QString> names{}; // the first ten; none unless the caller may read all permissions that are involved
};
template<>
inline constexpr auto members<AffectedCallers> =
    MemberList{member("count", &AffectedCallers::count), sparse("names", &AffectedCallers::names)};

/// Whose permission on at least one of the moved objects would change.
struct MovePreview
{
    AffectedCallers gain, raised, lowered; // those who gain access have none now, and those who lose it count as lowered
    bool opensToAnonymous = false;
    UserTextList notes{}; // what else changes
};
template<>
inline constexpr auto members<MovePreview> =
    MemberList{member("gain", &MovePreview::gain), member("raised", &MovePreview::raised), member("lowered", &MovePreview::lowered),
               member("opensToAnonymous", &MovePreview::opensToAnonymous), sparse("notes", &MovePreview::notes)};

} // namespace mdash
