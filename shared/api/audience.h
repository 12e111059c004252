#pragma once

#include "api/described.h"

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

} // namespace mdash
