#pragma once

#include "api/described.h"

#include <QString>

namespace mdash {

/// GET and POST /api/licensing/token. The claims have the names of JSON Web Tokens, with times in s; without a licence they are left out.
struct LicenceReport
{
    QString state; // "valid", "notYetValid", "expired", "otherHost", "unreadable" or "none"
    QString message; // the same as a sentence
    QString warning; // what is wrong with the database's clock
    QString instance; // root_url
    qint64 version = 0; // grows with each change; the same on all nodes
    qint64 installedAt = 0; // or removed, ms; 0: never
    QString installedBy;
    QString jti, sub, company;
    qint64 iat = 0, nbf = 0, exp = 0;
};
template<>
inline constexpr auto members<LicenceReport> = std::tuple{member("state", &LicenceReport::state),
                                                          member("message", &LicenceReport::message),
                                                          sparse("warning", &LicenceReport::warning),
                                                          member("instance", &LicenceReport::instance),
                                                          member("version", &LicenceReport::version),
                                                          member("installedAt", &LicenceReport::installedAt),
                                                          member("installedBy", &LicenceReport::installedBy),
                                                          sparse("jti", &LicenceReport::jti),
                                                          sparse("sub", &LicenceReport::sub),
                                                          sparse("company", &LicenceReport::company),
                                                          sparse("iat", &LicenceReport::iat),
                                                          sparse("nbf", &LicenceReport::nbf),
                                                          sparse("exp", &LicenceReport::exp)};

/// POST /api/licensing/token.
struct NewLicence
{
    QString token; // as the vendor sent it
};
template<>
inline constexpr auto members<NewLicence> = std::tuple{member("token", &NewLicence::token)};

/// DELETE /api/licensing/token.
struct LicenceRemoval
{
    QString instance; // root_url, against mistakes
};
template<>
inline constexpr auto members<LicenceRemoval> = std::tuple{member("instance", &LicenceRemoval::instance)};

} // namespace mdash
