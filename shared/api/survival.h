#pragma once

#include "api/codec/described.h"
#include "base/usertext.h"

#include <vector>

namespace mdash {

// GET /api/cluster/checks: whether the cluster would survive a failure.

enum class CheckState { Good, Unknown, Bad }; // from best to worst
template<>
inline constexpr auto names<CheckState> =
    std::array{named(CheckState::Good, "good"), named(CheckState::Unknown, "unknown"), named(CheckState::Bad, "bad")};

/// A check that is handled elsewhere keeps its state, but does not count for its group.
struct CheckHandling
{
    QString by{}, note{};
};
template<>
inline constexpr auto members<CheckHandling> = MemberList{sparse("by", &CheckHandling::by), sparse("note", &CheckHandling::note)};

struct SurvivalCheck
{
    QString id;
    UserText title;
    CheckState state = CheckState::Unknown;
    UserText evidence, advice;
    std::optional<CheckHandling> handled{};
};
template<>
inline constexpr auto members<SurvivalCheck> =
    MemberList{member("id", &SurvivalCheck::id),         member("title", &SurvivalCheck::title),
               member("state", &SurvivalCheck::state),   member("evidence", &SurvivalCheck::evidence),
               sparse("advice", &SurvivalCheck::advice), sparse("handled", &SurvivalCheck::handled)};

/// The checks for one kind of failure. The state and the evidence are those of the worst.
struct SurvivalGroup
{
    QString id;
    UserText title;
    std::vector<SurvivalCheck> checks;
    CheckState state = CheckState::Good;
    UserText evidence{};
};
template<>
inline constexpr auto members<SurvivalGroup> =
    MemberList{member("id", &SurvivalGroup::id), member("title", &SurvivalGroup::title), member("state", &SurvivalGroup::state),
               member("evidence", &SurvivalGroup::evidence), member("checks", &SurvivalGroup::checks)};

struct UndeliveredNotifications
{
    qint64 orgId = 0;
    QString orgName;
    qint64 count = 0; // failed or overdue
};
template<>
inline constexpr auto members<UndeliveredNotifications> =
    MemberList{member("orgId", &UndeliveredNotifications::orgId), member("orgName", &UndeliveredNotifications::orgName),
               member("count", &UndeliveredNotifications::count)};

struct SurvivalReport
{
    CheckState state = CheckState::Good;
    UserText summary;
    std::vector<SurvivalGroup> groups; // none for a node on SQLite that delivers its notifications
    int expectedNodes = 0; // 0 if no number is set
    std::vector<UndeliveredNotifications> undelivered;
};
template<>
inline constexpr auto members<SurvivalReport> =
    MemberList{member("state", &SurvivalReport::state), member("summary", &SurvivalReport::summary),
               member("groups", &SurvivalReport::groups), member("expectedNodes", &SurvivalReport::expectedNodes),
               member("undelivered", &SurvivalReport::undelivered)};

struct ExpectedNodes
{
    static constexpr int most = 1'000;

    int count = 0; // 0 removes the number
};
template<>
inline constexpr auto members<ExpectedNodes> = MemberList{member("count", &ExpectedNodes::count)};

} // namespace mdash
