#pragma once

#include "api/codec/described.h"

#include <QString>

#include <optional>

namespace mdash {

/// A licence that was installed before its first day. It takes over once it is valid and the current licence is not.
struct NextLicence
{
    QString jti, company;
    qint64 nbf = 0, exp = 0;
    bool isSeamless = false; // it is valid here when the current licence ends
};
template<>
inline constexpr auto members<NextLicence> =
    MemberList{member("jti", &NextLicence::jti), member("company", &NextLicence::company), member("nbf", &NextLicence::nbf),
               member("exp", &NextLicence::exp), member("isSeamless", &NextLicence::isSeamless)};

/// GET and POST /api/licensing/token. The claims use JSON Web Token names, with times in seconds. They are omitted without a licence.
struct LicenceReport
{
    QString state; // "valid", "notYetValid", "expired", "otherHost", "unreadable" or "none"
    UserText message; // the state as readable text
    UserText warning; // a problem with the database clock
    QString instance; // root_url
    qint64 version = 0; // increases with each change; the same on all nodes
    qint64 installedAt = 0; // epoch ms of the installation or removal; 0 if never
    QString installedBy;
    QString jti, sub, company;
    qint64 iat = 0, nbf = 0, exp = 0;
    qint64 graceUntil = 0; // epoch seconds; after a host rename, the licence is valid on the new host until then at the latest
    std::optional<qint64> daysLeft; // while the licence is valid: remaining days, rounded up, by the database clock
    std::vector<QString> features; // features that are enabled now: "usage-history", "reports"
    std::vector<std::string> trustedKeys{}; // ids of the issuer keys that this node trusts
    std::optional<NextLicence> next{};
};
template<>
inline constexpr auto members<LicenceReport> = MemberList{member("state", &LicenceReport::state),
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
                                                          sparse("exp", &LicenceReport::exp),
                                                          sparse("graceUntil", &LicenceReport::graceUntil),
                                                          member("daysLeft", &LicenceReport::daysLeft),
                                                          sparse("features", &LicenceReport::features),
                                                          member("trustedKeys", &LicenceReport::trustedKeys),
                                                          member("next", &LicenceReport::next)};

/// Nodes and the console warn when this many days or fewer are left.
inline constexpr qint64 licenceWarningDays = 30;

/// POST /api/licensing/token and /api/licensing/token/preview.
struct NewLicence
{
    QString token; // as the vendor sent it
};
template<>
inline constexpr auto members<NewLicence> = MemberList{member("token", &NewLicence::token)};

/// DELETE /api/licensing/token.
struct LicenceRemoval
{
    QString instance; // must be root_url, as a confirmation
};
template<>
inline constexpr auto members<LicenceRemoval> = MemberList{member("instance", &LicenceRemoval::instance)};

/// POST /api/licensing/token/preview: what installing a genuine licence would do.
struct LicencePreview
{
    bool isAccepted = false;
    UserText rejection; // why the licence would be rejected
    LicenceReport present, offered;
    std::vector<QString> changes; // fields in which the two licences differ: state, jti, company, sub, nbf, exp, graceUntil, features
};
template<>
inline constexpr auto members<LicencePreview> =
    MemberList{member("isAccepted", &LicencePreview::isAccepted), sparse("refusal", &LicencePreview::rejection),
               member("present", &LicencePreview::present), member("offered", &LicencePreview::offered),
               member("changes", &LicencePreview::changes)};

/// The licence status that one live node has reported.
struct LicenceNodeStatus
{
    QString nodeId{}, name{};
    QString state{}; // as in LicenceReport, or "unknown" if the node has just started
    qint64 version = 0;
    QString jti{};
    QString host{}; // host of the node's root_url
    QString agreement{}; // compared with the responding node: "same", "pending" (a change is propagating), "differs" or "unknown"
};
template<>
inline constexpr auto members<LicenceNodeStatus> = MemberList{
    member("nodeId", &LicenceNodeStatus::nodeId),      member("name", &LicenceNodeStatus::name), member("state", &LicenceNodeStatus::state),
    member("version", &LicenceNodeStatus::version),    sparse("jti", &LicenceNodeStatus::jti),   sparse("host", &LicenceNodeStatus::host),
    member("agreement", &LicenceNodeStatus::agreement)};

/// GET /api/licensing/nodes.
struct LicenceNodeStatusList
{
    std::vector<LicenceNodeStatus> nodes;
};
template<>
inline constexpr auto members<LicenceNodeStatusList> = MemberList{member("nodes", &LicenceNodeStatusList::nodes)};

struct LicenceEvent
{
    qint64 id = 0;
    qint64 at = 0; // ms
    QString action; // "installed", "scheduled" (installed in advance), "removed" or "renamed"
    QString by; // a user, or a node and its setting; empty for a rename
    QString jti, company;
    QString sub; // for a rename: the new URL
    qint64 exp = 0; // epoch seconds; for a rename: the end of the grace period
};
template<>
inline constexpr auto members<LicenceEvent> =
    MemberList{member("id", &LicenceEvent::id),   member("at", &LicenceEvent::at),   member("act", &LicenceEvent::action),
               member("by", &LicenceEvent::by),   member("jti", &LicenceEvent::jti), member("company", &LicenceEvent::company),
               member("sub", &LicenceEvent::sub), member("exp", &LicenceEvent::exp)};

/// GET /api/licensing/history: the latest 200 entries, newest first.
struct LicenceHistory
{
    std::vector<LicenceEvent> events;
};
template<>
inline constexpr auto members<LicenceHistory> = MemberList{member("events", &LicenceHistory::events)};

struct LicenceUsageDay
{
    qint64 day = 0; // start of the day in UTC, epoch ms
    qint64 activeUsers = 0; // users seen in the preceding 30 days
};
template<>
inline constexpr auto members<LicenceUsageDay> =
    MemberList{member("day", &LicenceUsageDay::day), member("activeUsers", &LicenceUsageDay::activeUsers)};

/// GET /api/licensing/usage: oldest first, ending with today. Days on which no node ran are missing.
struct LicenceUsage
{
    std::vector<LicenceUsageDay> days;
};
template<>
inline constexpr auto members<LicenceUsage> = MemberList{member("days", &LicenceUsage::days)};

} // namespace mdash
